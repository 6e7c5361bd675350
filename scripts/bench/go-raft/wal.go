package main

import (
	"encoding/binary"
	"hash/crc32"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

const (
	segmentBytes = 64_000
	headBytes    = 8
)

const (
	entryRecord byte = iota + 1
	stateRecord
	snapshotRecord
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// A wal is a write-ahead log in memory, framed like engine/wal: length, CRC-32C, type and payload. Payloads are
// protobuf, as in etcd.
type wal struct {
	buffer   []byte
	segments [][]byte
}

func (w *wal) write(entries []*pb.Entry, state *pb.HardState) {
	for _, entry := range entries {
		w.record(entryRecord, entry)
	}
	if !raft.IsEmptyHardState(state) {
		w.record(stateRecord, state)
	}
	w.flush()
}

// release records a snapshot and removes the segments that it covers.
func (w *wal) release(snapshot *pb.Snapshot) {
	w.record(snapshotRecord, snapshot)
	w.flush()
	w.segments = [][]byte{w.segments[len(w.segments)-1]}
}

func (w *wal) record(kind byte, payload proto.Message) {
	start := len(w.buffer)
	buffer, err := proto.MarshalOptions{}.MarshalAppend(append(w.buffer, 0, 0, 0, 0, 0, 0, 0, 0, kind), payload)
	must(err)
	body := buffer[start+headBytes:]
	binary.LittleEndian.PutUint32(buffer[start:], uint32(len(body)-1))
	binary.LittleEndian.PutUint32(buffer[start+4:], crc32.Checksum(body, castagnoli))
	w.buffer = buffer
}

// flush copies the buffered records to the newest segment, as a write to the simulated disk does.
func (w *wal) flush() {
	if len(w.segments) == 0 || len(w.segments[len(w.segments)-1]) >= segmentBytes {
		w.segments = append(w.segments, make([]byte, 0, segmentBytes+len(w.buffer)))
	}
	last := &w.segments[len(w.segments)-1]
	*last = append(*last, w.buffer...)
	w.buffer = w.buffer[:0]
}
