// Follows who leads an election, and never campaigns.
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
	name string
	show func(leader *mvccpb.KeyValue)
)

func run() error {
	//@ [show]
	// each call has a context of 10 s, a renewal one of 1 s
	// election.Observe(ctx), step by step:
	for {
		first, err := cli.Get(ctx, name+"/", clientv3.WithFirstCreate()...) //@ read
		if err != nil { continue }
		key, end := name+"/", clientv3.GetPrefixRangeEnd(name+"/")
		led := len(first.Kvs) > 0
		if led { key, end = string(first.Kvs[0].Key), ""; show(first.Kvs[0]) }
		wctx, stopWatching := context.WithCancel(context.Background())
		events := cli.Watch(wctx, key, clientv3.WithRange(end), //@ watch
			clientv3.WithRev(first.Header.Revision+1))
	watching:
		for r := range events { //@ await
			for _, e := range r.Events {
				if !led || e.Type == clientv3.EventTypeDelete { break watching }
				show(e.Kv) // the leader proclaims another value
			}
		}
		stopWatching() //@ unwatch
	}
	//@ [hide]
}
