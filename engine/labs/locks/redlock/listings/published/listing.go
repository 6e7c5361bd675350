// Redlock: the token lock on a majority of independent Redis servers.
package listing

import (
	"context"
	"math/rand/v2"
	"time"

	"github.com/google/uuid"
	"github.com/redis/go-redis/v9"
)

// What the application brings.
var (
	ctx context.Context
	servers []*redis.Client
	hasDelex bool
	lock string
	ttl time.Duration
	retry time.Duration
	limit context.Context // ends the wait for the lock
	keepsDeadline bool
	job <-chan string
	resource interface{ Write(item string, token ...int64) }
	giveUp func() error // clears up as the end of run does
)

var deadline time.Time

func run() error {
	//@ [show]
	var token string
	for {
		token = uuid.NewString() //@ begin
		deadline = time.Now().Add(ttl - ttl/100 - 2*time.Millisecond) // less the drift //@ !validity-checked
		granted := onAll(acquire, token) //@ ask !short-timeout
		if granted > len(servers)/2 && time.Now().Before(deadline) { break } //@ judge !majority-in-time
		onAll(release, token) //@ undo !undo-everywhere
		time.Sleep(retry/2 + rand.N(retry)) //@ pause !random-pause
		if limit.Err() != nil { return giveUp() }
	}
	for item := range job { // the lock is mine //@ work
		if keepsDeadline && time.Now().After(deadline) { break } //@ check
		resource.Write(item) //@ write
	}
	// stop the work; giveUp() goes on here too //@ give-back
	onAll(release, token) //@ release
	//@ [hide]
	return nil
}

//@ [show]
func onAll(command func(*redis.Client, string) bool, token string) (yes int) {
	answers := make(chan bool)
	for _, each := range servers { // at once; each has timeouts of 50 ms
		go func() { answers <- command(each, token) }()
	}
	for range servers { if <-answers { yes++ } }
	return yes
}
func acquire(each *redis.Client, token string) bool {
	return each.SetNX(ctx, lock, token, ttl).Val()
}
func release(each *redis.Client, token string) bool {
	ifMine := redis.DelExArgs{Mode: "IFEQ", MatchValue: token} // from Redis 8.4 on
	if hasDelex { return each.DelExArgs(ctx, lock, ifMine).Err() == nil }
	return each.Eval(ctx, `if redis.call('get',KEYS[1]) == ARGV[1]
		then return redis.call('del',KEYS[1]) else return 0 end`,
		[]string{lock}, token).Err() == nil
}
//@ [hide]
