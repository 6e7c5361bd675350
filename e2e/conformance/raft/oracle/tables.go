package main

import (
	"fmt"
	"strconv"

	"github.com/cockroachdb/datadriven"
	"go.etcd.io/raft/v3/confchange"
	"go.etcd.io/raft/v3/quorum"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
)

// changer applies configuration changes without a cluster. Each command counts as one log entry.
type changer struct{ confchange.Changer }

func newChanger() *changer {
	return &changer{confchange.Changer{Tracker: tracker.MakeProgressTracker(10, 0)}}
}

func (c *changer) run(data datadriven.TestData) string {
	defer func() { c.LastIndex++ }()
	steps, err := raftpb.ConfChangesFromString(data.Input)
	if err != nil {
		return err.Error()
	}
	var config tracker.Config
	var progress tracker.ProgressMap
	switch data.Cmd {
	case "simple":
		config, progress, err = c.Simple(steps...)
	case "enter-joint":
		config, progress, err = c.EnterJoint(data.HasArg("autoleave"), steps...)
	case "leave-joint":
		config, progress, err = c.LeaveJoint()
	}
	if err != nil {
		return err.Error()
	}
	c.Tracker.Config, c.Tracker.Progress = config, progress
	return fmt.Sprintf("%s\n%s", config, progress)
}

// table holds each voter's response. Voters that did not respond are absent.
type table map[uint64]string

func (t table) AckedIndex(id uint64) (quorum.Index, bool) {
	text, ok := t[id]
	if !ok {
		return 0, false
	}
	index, err := strconv.ParseUint(text, 10, 64)
	must(err)
	return quorum.Index(index), true
}

// read assigns the values to the voters of both configurations, in the order in which they are written.
func read(data datadriven.TestData, values string) (quorum.JointConfig, table) {
	config := quorum.JointConfig{quorum.MajorityConfig{}, quorum.MajorityConfig{}}
	given := map[string][]string{}
	for _, arg := range data.CmdArgs {
		given[arg.Key] = arg.Vals
	}
	said, next := table{}, 0
	for half, key := range []string{"cfg", "cfgj"} {
		for _, text := range given[key] {
			if text == "zero" {
				continue
			}
			id, err := strconv.ParseUint(text, 10, 64)
			must(err)
			if _, known := config.IDs()[id]; !known {
				if value := given[values][next]; value != "_" {
					said[id] = value
				}
				next++
			}
			config[half][id] = struct{}{}
		}
	}
	return config, said
}

func committed(data datadriven.TestData) string {
	config, acks := read(data, "idx")
	return fmt.Sprintf("%s%s\n", config.Describe(acks), config.CommittedIndex(acks))
}

func vote(data datadriven.TestData) string {
	config, said := read(data, "votes")
	votes := map[uint64]bool{}
	for id, text := range said {
		votes[id] = text == "y"
	}
	return fmt.Sprintf("%s\n", config.VoteResult(votes))
}
