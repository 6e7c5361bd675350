// A row that a transaction has selected FOR UPDATE.
package listing

import (
	"context"
	"database/sql"
)

// What the application brings.
var (
	ctx context.Context
	db *sql.DB
	lock string
	job <-chan string
	resource interface{ Write(item string, token ...int64) }
)

func run() error {
	//@ [show]
	tx, err := db.BeginTx(ctx, nil) //@ begin
	if err != nil { return err }
	defer tx.Rollback() //@ close
	const take = "SELECT name FROM jobs WHERE name = $1 FOR UPDATE" // NOWAIT, SKIP LOCKED
	err = tx.QueryRowContext(ctx, take, lock).Scan(new(string)) //@ lock !pg-row-unbounded
	if err != nil { return err }
	for item := range job { // the lock is mine //@ work
		resource.Write(item) //@ check write
	}
	return tx.Commit() //@ release
	// after an error or a refusal: disconnect, sleep, start over //@ again pause
	//@ [hide]
}
