// A counter under a version, with no lock at all.
package listing

import (
	"context"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// What the application brings.
var (
	ctx context.Context
	cli *clientv3.Client
	counter string
	rounds int
	think func(value string) string
)

func run() error {
	//@ [show]
	// each call has a context of 10 s, a renewal one of 1 s
	for done := 0; done < rounds; {
		now, err := cli.Get(ctx, counter) //@ read
		if err != nil { continue }
		value, version := "0", int64(0) // no key yet
		for _, kv := range now.Kvs { value, version = string(kv.Value), kv.ModRevision }
		next := think(value) //@ think
		answer, err := cli.Txn(ctx). //@ compare-and-put !version-guards
			If(clientv3.Compare(clientv3.ModRevision(counter), "=", version)).
			Then(clientv3.OpPut(counter, next)).Commit()
		if err == nil && answer.Succeeded { done++ } // else somebody was faster: read again
	}
	//@ [hide]
	return nil
}
