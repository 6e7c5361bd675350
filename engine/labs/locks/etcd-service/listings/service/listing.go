// etcd's Lock service: the mutex runs inside a server.
package listing

import (
	"context"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3lock/v3lockpb"
)

// What the application brings.
var (
	ctx context.Context
	cli *clientv3.Client
	name string
	ttl int64 // seconds
	period time.Duration
	limit context.Context // ends the wait for the lock
	job <-chan string
	resource interface{ Write(item string, token ...int64) }
)

func run() error {
	//@ [show]
	// each call has a context of 10 s, a renewal one of 1 s
	lease, err := cli.Grant(ctx, ttl) //@ grant
	if err != nil { return err }
	go heartbeat(lease.ID)
	locks := v3lockpb.NewLockClient(cli.ActiveConnection())
	request := &v3lockpb.LockRequest{Name: []byte(name), Lease: int64(lease.ID)}
	if locked, err := locks.Lock(limit, request); err == nil { //@ lock
		var token int64
		own, err := cli.Get(ctx, string(locked.Key)) //@ read-token
		if err == nil && len(own.Kvs) > 0 { token = own.Kvs[0].CreateRevision }
		for item := range job { // the lock is mine //@ work
			// nothing is checked: it keeps no deadline //@ check
			resource.Write(item, token) //@ write
		}
		locks.Unlock(ctx, &v3lockpb.UnlockRequest{Key: locked.Key}) //@ unlock
	}
	cli.Revoke(ctx, lease.ID) // the limit is over in Lock: only this //@ close
	//@ [hide]
	return nil
}

//@ [show]
func heartbeat(id clientv3.LeaseID) {
	for {
		if _, err := cli.KeepAliveOnce(ctx, id); err == rpctypes.ErrLeaseNotFound { return } //@ beat
		time.Sleep(period) //@ beat-sleep
	}
}
//@ [hide]
