// The Redis lock of a random token under NX and PX.
package listing

import (
	"context"
	"time"

	"github.com/google/uuid"
	"github.com/redis/go-redis/v9"
)

// What the application brings.
var (
	ctx context.Context
	rdb *redis.Client
	hasDelex bool
	lock string
	ttl time.Duration
	period time.Duration
	retry time.Duration
	replicas int
	limit context.Context // ends the wait for the lock
	keepsDeadline bool
	job <-chan string
	resource interface{ Write(item string, token ...int64) }
	giveUp func() error // clears up as the end of run does
	lost func() error // stops the work, and clears up
)

var deadline time.Time

func run() error {
	//@ [show]
	// rdb has a ReadTimeout of 500 ms
	token := uuid.NewString() //@ begin
	one := rdb.Conn() // WAIT counts the writes of its own connection
	defer one.Close()
	for {
		deadline = time.Now().Add(ttl)
		if one.SetNX(ctx, lock, token, ttl).Val() { break } // SET NX PX //@ acquire !no-number
		time.Sleep(retry) //@ pause !redisson-subscribes
		if limit.Err() != nil { return lost() }
	}
	if replicas > 0 && int(one.Wait(ctx, replicas, time.Second).Val()) < replicas { //@ wait !redisson-waits
		return giveUp()
	}
	beating, stopHeartbeat := context.WithCancel(context.Background())
	go heartbeat(beating, token)
	for item := range job { // the lock is mine //@ work
		if keepsDeadline && time.Now().After(deadline) { return lost() } //@ check
		resource.Write(item) //@ write
	}
	stopHeartbeat()
	if hasDelex { // from Redis 8.4 on //@ release
		rdb.DelExArgs(ctx, lock, redis.DelExArgs{Mode: "IFEQ", MatchValue: token}) //@ !compare-and-delete
	} else {
		rdb.Eval(ctx, `if redis.call('get',KEYS[1]) == ARGV[1]
			then return redis.call('del',KEYS[1]) else return 0 end`, []string{lock}, token)
	}
	// lost(): stop the work, release //@ lost
	//@ [hide]
	return nil
}

//@ [show]
func heartbeat(beating context.Context, token string) { // if there is one
	for time.Sleep(period); beating.Err() == nil; time.Sleep(period) { //@ beat-sleep
		sent := time.Now()
		err := renew(token) //@ beat
		if err == redis.Nil { lost(); return } // no longer the same token
		if err == nil { deadline = sent.Add(ttl) }
	}
}
func renew(token string) error {
	if hasDelex { return rdb.SetIFEQ(ctx, lock, token, token, ttl).Err() }
	return rdb.Eval(ctx, `if redis.call('get',KEYS[1]) == ARGV[1]
		then return redis.call('pexpire',KEYS[1],ARGV[2]) end`,
		[]string{lock}, token, ttl.Milliseconds()).Err()
}
//@ [hide]
