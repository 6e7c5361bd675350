// etcd's own election, step by step.
package listing

import (
	"context"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// What the application brings.
var (
	ctx context.Context
	cli *clientv3.Client
	name string
	me string
	ttl int64 // seconds
	limit context.Context // ends the wait for the lock
	keepsDeadline bool
	job <-chan string
	resource interface{ Write(item string, token ...int64) }
	giveUp func() error // clears up as the end of run does
	expired func() error // stops the work
)

var deadline time.Time

func run() error {
	//@ [show]
	// each call has a context of 10 s, a renewal one of 1 s
	setDeadline(time.Now(), ttl)
	session, err := concurrency.NewSession(cli, concurrency.WithTTL(int(ttl))) //@ session
	if err != nil { return err }
	go heartbeat(session.Lease())
	// election.Campaign(limit, me), step by step:
	key := fmt.Sprintf("%s/%x", name, session.Lease())
	create := clientv3.Compare(clientv3.CreateRevision(key), "=", 0)
	put := clientv3.OpPut(key, me, clientv3.WithLease(session.Lease()))
	r, err := cli.Txn(ctx).If(create).Then(put).Else(clientv3.OpGet(key)).Commit() //@ campaign
	if err != nil { return err }
	rev := createdWith(session.Lease(), r) // of my key
	for {
		before, err := cli.Get(ctx, name+"/", append(clientv3.WithLastCreate(), //@ read-before
			clientv3.WithMaxCreateRev(rev-1))...)
		if err != nil { continue }
		if len(before.Kvs) == 0 { break }
		wctx, stopWatching := context.WithCancel(limit)
		events := cli.Watch(wctx, string(before.Kvs[0].Key), //@ watch
			clientv3.WithRev(before.Header.Revision))
		awaitDelete(events) //@ await
		if limit.Err() != nil { stopWatching(); return giveUp() } // leaves as below //@ give-up
		stopWatching() //@ unwatch
	}
	// nobody is before me: it returns nil //@ !own-key-not-read
	for item := range job { // I lead //@ work
		if keepsDeadline && time.Now().After(deadline) { return expired() } //@ check
		resource.Write(item, rev) //@ write
	}
	cli.Txn(ctx).If(clientv3.Compare(clientv3.CreateRevision(key), "=", rev)). //@ resign
		Then(clientv3.OpDelete(key)).Commit() // election.Resign(ctx)
	session.Close() // revokes the lease //@ close
	// expired(): give up; nothing is left to delete //@ expired
	//@ [hide]
	return nil
}

//@ [show]
func heartbeat(id clientv3.LeaseID) { // listens to the session's renewals
	answers, _ := cli.KeepAlive(cli.Ctx(), id)
	asked := time.Now() // the next one is sent after this
	for r := range answers { // ends with the lease, as session.Done() does //@ beat
		setDeadline(asked, r.TTL)
		asked = time.Now() // the client sends one each TTL/3 //@ beat-sleep
	}
	if keepsDeadline { expired() }
}
//@ [hide]

// setDeadline moves the deadline: the lease lasts at least so long from when it was asked for.
func setDeadline(sent time.Time, seconds int64) {
	deadline = sent.Add(time.Duration(seconds) * time.Second)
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

// createdWith is the key's create revision, also when an earlier try made it; 0 when it is another lease's.
func createdWith(id clientv3.LeaseID, r *clientv3.TxnResponse) int64 {
	if r.Succeeded { return r.Header.Revision }
	if kv := r.Responses[0].GetResponseRange().Kvs[0]; kv.Lease == int64(id) { return kv.CreateRevision }
	return 0
}
