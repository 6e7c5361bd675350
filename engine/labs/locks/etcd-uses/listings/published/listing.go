// A service that registers its address under a lease.
package listing

import (
	"context"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// What the application brings.
var (
	ctx context.Context
	cli *clientv3.Client
	prefix string
	me string
	address string
	ttl int64 // seconds
	period time.Duration
	serving context.Context // ends when the service stops
)

func run() error {
	//@ [show]
	// each call has a context of 10 s, a renewal one of 1 s
	for {
		lease, err := cli.Grant(ctx, ttl) //@ grant
		if err != nil { continue }
		_, err = cli.Put(ctx, prefix+me, address, clientv3.WithLease(lease.ID)) //@ put
		if err != nil { continue }
		registered, stop := context.WithCancel(serving)
		go func() { heartbeat(registered, lease.ID); stop() }()
		<-registered.Done() // meanwhile it serves //@ serve
		_, err = cli.Revoke(ctx, lease.ID) //@ leave
		return err
	}
	//@ [hide]
}

//@ [show]
func heartbeat(registered context.Context, id clientv3.LeaseID) {
	for registered.Err() == nil {
		time.Sleep(period) //@ beat-sleep
		cli.KeepAliveOnce(ctx, id) //@ beat !answer-not-read
	}
}
//@ [hide]
