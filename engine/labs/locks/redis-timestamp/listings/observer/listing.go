// Tells what has become of the old Redis lock, and never asks for it.
package listing

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"
)

// What the application brings.
var (
	ctx context.Context
	rdb *redis.Client
	lock string
	retry time.Duration
	tell func(news string)
)

func run() error {
	//@ [show]
	// rdb has a ReadTimeout of 500 ms
	var seen int64 // 0: it is free
	var told string
	for {
		value, err := rdb.Get(ctx, lock).Int64() //@ look
		if err == nil || err == redis.Nil {
			news := ""
			switch {
			case value != 0 && value != seen: news = "acquired"
			case seen == 0 || told == "expired": // nothing new
			case seen < time.Now().UnixMilli(): news = "expired"
			case value == 0: news = "released"
			}
			if news != "" { tell(news); told = news } //@ tell
			seen = value
		}
		time.Sleep(retry) //@ pause
	}
	//@ [hide]
}
