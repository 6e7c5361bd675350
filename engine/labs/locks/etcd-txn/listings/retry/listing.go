// A lock by one transaction of etcd: whoever creates the key holds it.
package listing

import (
	"context"
	"time"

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
	retry time.Duration
	limit context.Context // ends the wait for the lock
	keepsDeadline bool
	job <-chan string
	resource interface{ Write(item string, token ...int64) }
	lost func() error // stops the work, and clears up
)

var deadline time.Time

func run() error {
	//@ [show]
	// each call has a context of 10 s, a renewal one of 1 s
	beating, stopHeartbeat := context.WithCancel(context.Background()) //@ begin
	setDeadline(time.Now(), ttl)
	lease, err := cli.Grant(ctx, ttl) //@ grant
	if err != nil { return err }
	go heartbeat(beating, lease.ID)
	var token int64
	for {
		answer, err := cli.Txn(ctx). //@ txn
			If(clientv3.Compare(clientv3.CreateRevision(lock), "=", 0)).
			Then(clientv3.OpPut(lock, me, clientv3.WithLease(lease.ID))).
			Else(clientv3.OpGet(lock)).Commit()
		if err == rpctypes.ErrLeaseNotFound { return err }
		if err != nil { continue }
		if token = createdWith(lease.ID, answer); token != 0 { break }
		time.Sleep(retry) //@ pause !polls
		if limit.Err() != nil { return lost() }
	}
	for item := range job { // the lock is mine //@ work
		if keepsDeadline && time.Now().After(deadline) { return lost() } //@ check
		resource.Write(item, token) //@ write
	}
	stopHeartbeat() //@ stop-heartbeat
	cli.Revoke(ctx, lease.ID) // takes the key along //@ revoke
	// lost(): stop waiting or working, revoke //@ lost
	//@ [hide]
	return nil
}

//@ [show]
func heartbeat(beating context.Context, id clientv3.LeaseID) {
	answers, _ := cli.KeepAlive(beating, id)
	for {
		asked := time.Now() // the next renewal is sent after this
		r := <-answers // nil once the lease is gone //@ beat
		if beating.Err() != nil { return }
		if r == nil && keepsDeadline { lost() }
		if r == nil { return } //@ !nil-check-on-answer
		setDeadline(asked, r.TTL) // the client sends one each TTL/3 //@ beat-sleep
	}
}
//@ [hide]

// setDeadline moves the deadline: the lease lasts at least so long from when it was asked for.
func setDeadline(sent time.Time, seconds int64) {
	deadline = sent.Add(time.Duration(seconds) * time.Second)
}

// createdWith is the key's create revision, also when an earlier try made it; 0 when it is another lease's.
func createdWith(id clientv3.LeaseID, r *clientv3.TxnResponse) int64 {
	if r.Succeeded { return r.Header.Revision }
	if kv := r.Responses[0].GetResponseRange().Kvs[0]; kv.Lease == int64(id) { return kv.CreateRevision }
	return 0
}
