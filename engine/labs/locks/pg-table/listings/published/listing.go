// A row that names an owner, and says until when.
package listing

import (
	"context"
	"database/sql"
	"time"
)

// What the application brings.
var (
	ctx context.Context
	db *sql.DB
	lock string
	me string
	ttl time.Duration
	retry time.Duration
	job <-chan string
	resource interface{ Write(item string, token ...int64) }
)

func run() error {
	//@ [show]
	const take = `INSERT INTO locks VALUES ($1, $2, $3)
		ON CONFLICT (name) DO UPDATE SET owner = excluded.owner, until = excluded.until
		WHERE locks.until < $4 RETURNING owner`
	for {
		now := time.Now()
		err := db.QueryRowContext(ctx, take, lock, me, now.Add(ttl), now).Scan(new(string)) //@ lock !pg-own-clock
		if err == nil { break } else if err != sql.ErrNoRows { return err }
		time.Sleep(retry) //@ again
	}
	for item := range job { // the lock is mine //@ work
		resource.Write(item) //@ check write
	}
	_, err := db.ExecContext(ctx, "DELETE FROM locks WHERE name = $1", lock) //@ release !pg-deletes-any
	return err //@ close
	//@ [hide]
}
