// Reads what is under a prefix, then follows every change.
package listing

import (
	"context"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// What the application brings.
var (
	ctx context.Context
	cli *clientv3.Client
	prefix string
	reset func([]*mvccpb.KeyValue)
	apply func([]*clientv3.Event)
)

func run() error {
	//@ [show]
	// each call has a context of 10 s, a renewal one of 1 s
	for {
		known, err := cli.Get(ctx, prefix, clientv3.WithPrefix()) //@ read
		if err != nil { continue }
		reset(known.Kvs)
		wctx, stopWatching := context.WithCancel(context.Background())
		events := cli.Watch(wctx, prefix, clientv3.WithPrefix(), //@ watch
			clientv3.WithRev(known.Header.Revision+1))
		for r := range events { apply(r.Events) } //@ await !watch-from-read
		stopWatching() // compacted: read again //@ unwatch
	}
	//@ [hide]
}
