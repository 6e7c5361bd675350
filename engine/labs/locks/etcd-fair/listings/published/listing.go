// etcd's fair lock as an article has it, with its mistakes.
package listing

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/google/uuid"
	"go.etcd.io/etcd/api/v3/mvccpb"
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
)

func run() error {
	//@ [show]
	// each call has a context of 10 s, a renewal one of 1 s
	key := lock + "/" + uuid.NewString() //@ begin
	lease, err := cli.Grant(ctx, ttl) //@ grant
	if err != nil { lease = &clientv3.LeaseGrantResponse{} } // goes on without one
	beating, stopHeartbeat := context.WithCancel(context.Background())
	go heartbeat(beating, lease.ID)
	put, err := cli.Put(ctx, key, me, clientv3.WithLease(lease.ID)) //@ put
	var mine int64 // stays 0 after an error, which is only printed //@ !put-error-forgotten
	if err == nil { mine = put.Header.Revision } else { fmt.Println(err) }
	all, err := cli.Get(ctx, lock, clientv3.WithPrefix(), //@ read !prefix-without-slash !order-by-mod
		clientv3.WithSort(clientv3.SortByModRevision, clientv3.SortAscend))
	if err != nil { return err }
	if len(all.Kvs) > 0 && all.Kvs[0].ModRevision != mine {
		before := all.Kvs[max(0, placeOf(key, all)-1)]
		wctx, stopWatching := context.WithCancel(limit)
		events := cli.Watch(wctx, string(before.Key)) //@ watch !watch-without-revision
		<-events //@ await !any-delete-is-mine
		if limit.Err() != nil { stopWatching(); return limit.Err() } //@ unwatch-lost !key-left
		stopWatching() //@ unwatch
	}
	for item := range job { // the lock is mine //@ work
		// nothing is checked before a write //@ check !no-own-deadline
		resource.Write(item, mine) //@ write
	}
	stopHeartbeat() //@ stop-heartbeat
	cli.Delete(ctx, key) //@ give-back !lease-left
	// lost: it has no way to know //@ lost
	//@ [hide]
	return nil
}

//@ [show]
func heartbeat(beating context.Context, id clientv3.LeaseID) {
	time.Sleep(firstBeat) //@ beat-first
	for beating.Err() == nil {
		go cli.KeepAliveOnce(ctx, id) //@ beat !answer-not-read
		time.Sleep(period) //@ beat-sleep !one-loss-is-fatal
	}
}
//@ [hide]

// placeOf is -1 when the key is not there.
func placeOf(key string, all *clientv3.GetResponse) int {
	return slices.IndexFunc(all.Kvs, func(kv *mvccpb.KeyValue) bool { return string(kv.Key) == key })
}
