// The old Redis lock, whose value says until when it is held.
package listing

import (
	"context"
	"strconv"
	"time"

	"github.com/redis/go-redis/v9"
)

// What the application brings.
var (
	ctx context.Context
	rdb *redis.Client
	lock string
	ttl time.Duration
	retry time.Duration
	limit context.Context // ends the wait for the lock
	keepsDeadline bool
	job <-chan string
	resource interface{ Write(item string, token ...int64) }
)

var deadline time.Time

func run() error {
	//@ [show]
	// rdb has a ReadTimeout of 500 ms
	var mine int64
	for {
		deadline = time.Now().Add(ttl)
		mine = deadline.UnixMilli() //@ stamp !client-clock
		if rdb.SetNX(ctx, lock, mine, 0).Val() { break } // it is mine //@ setnx
		shown := rdb.Get(ctx, lock).Val() //@ get
		until, err := strconv.ParseInt(shown, 10, 64) // "" if nil: err, sleep //@ get-nil !nil-unhandled
		if err == nil && until < time.Now().UnixMilli() {
			mine = time.Now().Add(ttl).UnixMilli()
			if rdb.GetSet(ctx, lock, mine).Val() == shown { break } // it is mine //@ getset !getset-moves-expiry
		}
		time.Sleep(retry) //@ pause
		if limit.Err() != nil { return limit.Err() }
	}
	rdb.PExpire(ctx, lock, ttl) //@ expire !expire-apart
	for item := range job { // the lock is mine //@ work
		if keepsDeadline && time.Now().After(deadline) { break } //@ check
		resource.Write(item) //@ write
	}
	rdb.Del(ctx, lock) //@ release !deletes-anothers-lock
	//@ [hide]
	return nil
}
