package main

import (
	"encoding/binary"
	"strconv"
	"strings"
)

// A register is the state machine of engine/replica/register.ts. A command names the member that proposed it and a
// ticket, so that this member can answer its client.
type register struct {
	id, tickets, answered uint64
	value                 []byte
	// The request number of each unanswered ticket.
	waiting map[uint64]uint64
}

func newRegister(id uint64) *register {
	return &register{id: id, waiting: map[uint64]uint64{}}
}

// valueOf is the value of the nth put: its number, padded to the value size.
func valueOf(n uint64, size int) string {
	digits := strconv.FormatUint(n, 10)
	return strings.Repeat("x", size-len(digits)) + digits
}

// write returns the command to propose.
func (r *register) write(request uint64, value string) []byte {
	r.tickets++
	r.waiting[r.tickets] = request
	command := binary.AppendUvarint(make([]byte, 0, len(value)+16), r.id)
	return append(binary.AppendUvarint(command, r.tickets), value...)
}

func (r *register) apply(command []byte) {
	proposer, n := binary.Uvarint(command)
	ticket, m := binary.Uvarint(command[n:])
	r.value = command[n+m:]
	if proposer != r.id {
		return
	}
	if _, ok := r.waiting[ticket]; ok {
		delete(r.waiting, ticket)
		r.answered++
	}
}
