// etcd's fair lock, corrected.
package listing

import (
	"context"
	"slices"
	"time"

	"github.com/google/uuid"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// What the application brings.
var (
	ctx context.Context
	cli *clientv3.Client
	lock string
	me string
	ttl int64 // seconds
	firstBeat time.Duration
	period time.Duration
	limit context.Context // ends the wait for the lock
	job <-chan string
	resource interface{ Write(item string, token ...int64) }
	giveUp func() error // clears up as the end of run does
	lost func() error // stops the work, and clears up
)

var deadline time.Time

func run() error {
	//@ [show]
	// each call has a context of 10 s, a renewal one of 1 s
	key := lock + "/" + uuid.NewString() //@ begin
	sent := time.Now()
	lease, err := cli.Grant(ctx, ttl) //@ grant
	if err != nil { return err }
	setDeadline(sent, lease.TTL)
	beating, stopHeartbeat := context.WithCancel(context.Background())
	go heartbeat(beating, lease.ID)
	put, err := cli.Put(ctx, key, me, clientv3.WithLease(lease.ID)) //@ put
	if err != nil { return giveUp() }
	mine := put.Header.Revision
	for {
		all, err := cli.Get(ctx, lock+"/", clientv3.WithPrefix(), //@ read !prefix-with-slash !order-by-create
			clientv3.WithSort(clientv3.SortByCreateRevision, clientv3.SortAscend))
		if err != nil { continue }
		place := placeOf(key, all)
		if place < 0 { return lost() }
		if place == 0 { break }
		wctx, stopWatching := context.WithCancel(limit)
		events := cli.Watch(wctx, string(all.Kvs[place-1].Key), //@ watch !watch-from-read
			clientv3.WithFilterPut(), clientv3.WithRev(all.Header.Revision+1))
		awaitDelete(events) //@ await !only-delete
		if limit.Err() != nil { stopWatching(); return giveUp() } //@ unwatch-lost
		stopWatching() // and look again //@ unwatch !read-again
	}
	for item := range job { // the lock is mine //@ work
		if time.Now().After(deadline) { return lost() } //@ check !own-deadline
		resource.Write(item, mine) //@ write
	}
	stopHeartbeat() //@ stop-heartbeat
	cli.Revoke(ctx, lease.ID) //@ give-back !lease-revoked
	// lost(): stop the work, revoke; if I only waited: from the start //@ lost
	//@ [hide]
	return nil
}

//@ [show]
func heartbeat(beating context.Context, id clientv3.LeaseID) {
	time.Sleep(firstBeat) //@ beat-first
	for beating.Err() == nil {
		sent := time.Now()
		r, err := cli.KeepAliveOnce(ctx, id) //@ beat !answer-read
		if err == rpctypes.ErrLeaseNotFound { lost(); return }
		if err == nil { setDeadline(sent, r.TTL) }
		time.Sleep(period) //@ beat-sleep
	}
}
//@ [hide]

// setDeadline moves the deadline: the lease lasts at least so long from when it was asked for.
func setDeadline(sent time.Time, seconds int64) {
	deadline = sent.Add(time.Duration(seconds) * time.Second)
}

// placeOf is -1 when the key is not there.
func placeOf(key string, all *clientv3.GetResponse) int {
	return slices.IndexFunc(all.Kvs, func(kv *mvccpb.KeyValue) bool { return string(kv.Key) == key })
}

// awaitDelete is false when the watch ends first.
func awaitDelete(events clientv3.WatchChan) bool {
	for r := range events {
		for _, e := range r.Events {
			if e.Type == clientv3.EventTypeDelete { return true }
		}
	}
	return false
}
