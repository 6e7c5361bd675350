package main

import (
	"io"
	"log"
	"math"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// A cluster runs its members in turn on one thread. Messages are passed by reference, without encoding or latency.
type cluster struct {
	load    workload
	members []*member
	conf    *pb.ConfState
	puts    uint64
	value   []byte
}

type member struct {
	node              *raft.RawNode
	storage           *raft.MemoryStorage
	inbox             []*pb.Message
	applied, snapshot uint64
	// Both are nil for the bare core.
	wal      *wal
	register *register
}

func newCluster(load workload, withLog bool) *cluster {
	c := &cluster{load: load, conf: &pb.ConfState{}, value: make([]byte, load.ValueBytes)}
	for i := range load.Members {
		c.conf.Voters = append(c.conf.Voters, uint64(i+1))
	}
	for _, id := range c.conf.Voters {
		m := &member{storage: raft.NewMemoryStorage(), applied: 1, snapshot: 1}
		first := &pb.SnapshotMetadata{ConfState: c.conf, Index: new(uint64(1)), Term: new(uint64(1))}
		must(m.storage.ApplySnapshot(&pb.Snapshot{Metadata: first}))
		node, err := raft.NewRawNode(&raft.Config{
			ID: id, ElectionTick: 10, HeartbeatTick: 1, Storage: m.storage, Applied: 1,
			MaxSizePerMsg: math.MaxUint64, MaxInflightMsgs: 512,
			Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
		})
		must(err)
		m.node = node
		if withLog {
			m.wal, m.register = &wal{}, newRegister(id)
		}
		c.members = append(c.members, m)
	}
	must(c.members[0].node.Campaign())
	c.settle()
	return c
}

// put proposes in batches, and checks that every member applied every put.
func (c *cluster) put(count int) {
	leader := c.members[0]
	want := leader.applied + uint64(count)
	for done := 0; done < count; done += c.load.Batch {
		entries := make([]*pb.Entry, min(c.load.Batch, count-done))
		for i := range entries {
			c.puts++
			data := c.value
			if leader.register != nil {
				data = leader.register.write(c.puts, valueOf(c.puts, c.load.ValueBytes))
			}
			entries[i] = &pb.Entry{Data: data}
		}
		must(leader.node.Step(&pb.Message{Type: pb.MsgProp.Enum(), From: new(uint64(1)), Entries: entries}))
		c.settle()
	}
	for _, m := range c.members {
		if m.applied != want {
			panic("a member did not apply every put")
		}
	}
	if leader.register != nil && leader.register.answered != c.puts {
		panic("a put was not answered")
	}
}

func (c *cluster) settle() {
	for busy := true; busy; {
		busy = false
		for _, m := range c.members {
			for _, message := range m.inbox {
				must(m.node.Step(message))
			}
			m.inbox = m.inbox[:0]
			for m.node.HasReady() {
				busy = true
				c.handle(m, m.node.Ready())
			}
		}
	}
}

func (c *cluster) handle(m *member, ready raft.Ready) {
	if m.wal != nil {
		m.wal.write(ready.Entries, ready.HardState)
	}
	must(m.storage.Append(ready.Entries))
	if !raft.IsEmptyHardState(ready.HardState) {
		must(m.storage.SetHardState(ready.HardState))
	}
	for _, message := range ready.Messages {
		to := c.members[message.GetTo()-1]
		to.inbox = append(to.inbox, message)
	}
	for _, entry := range ready.CommittedEntries {
		if m.register != nil && len(entry.Data) > 0 {
			m.register.apply(entry.Data)
		}
		m.applied = entry.GetIndex()
	}
	m.node.Advance(ready)
	if m.applied-m.snapshot >= c.load.SnapshotEntries {
		c.compact(m)
	}
}

func (c *cluster) compact(m *member) {
	m.snapshot = m.applied
	if m.wal != nil {
		snapshot, err := m.storage.CreateSnapshot(m.applied, c.conf, m.register.value)
		must(err)
		m.wal.release(snapshot)
	}
	must(m.storage.Compact(m.applied - c.load.CatchUpEntries))
}
