// Command oracle runs test scripts on go.etcd.io/raft.
//
// It reads a JSON list of commands and prints the list of their outputs, up to the command at which the library panics.
package main

import (
	"encoding/json"
	"os"
	"reflect"
	"testing"
	"unsafe"

	"github.com/cockroachdb/datadriven"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/rafttest"
)

type command struct{ Text, Input string }

func main() {
	var script []command
	must(json.NewDecoder(os.Stdin).Decode(&script))
	answers := []string{}
	done := make(chan struct{})
	// A command that fails its test ends the goroutine that it runs in.
	go func() {
		defer close(done)
		defer func() { _ = recover() }()
		answer := interpreter()
		for _, one := range script {
			name, args, err := datadriven.ParseLine(one.Text)
			must(err)
			answers = append(answers, answer(datadriven.TestData{Cmd: name, CmdArgs: args, Input: one.Input}))
		}
	}()
	<-done
	must(json.NewEncoder(os.Stdout).Encode(answers))
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

// interpreter knows the commands of all three kinds of scripts.
func interpreter() func(datadriven.TestData) string {
	options := rafttest.InteractionOpts{SetRandomizedElectionTimeout: setElectionTimeout}
	interaction := rafttest.NewInteractionEnv(&options)
	changer := newChanger()
	return func(data datadriven.TestData) string {
		switch data.Cmd {
		case "committed":
			return committed(data)
		case "vote":
			return vote(data)
		case "simple", "enter-joint", "leave-joint":
			return changer.run(data)
		default:
			return interaction.Handle(&testing.T{}, data)
		}
	}
}

// setElectionTimeout sets a field that the library exposes only to its own tests.
func setElectionTimeout(node *raft.RawNode, timeout int) {
	core := reflect.ValueOf(node).Elem().FieldByName("raft").Elem()
	*(*int)(unsafe.Pointer(core.FieldByName("randomizedElectionTimeout").UnsafeAddr())) = timeout
}
