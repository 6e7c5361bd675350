// PostgreSQL's advisory lock.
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
	conn, err := db.Conn(ctx) // on db itself, each query may take another connection
	if err != nil { return err }
	defer conn.Close() //@ close
	_, err = conn.ExecContext(ctx, "SELECT pg_advisory_lock(hashtext($1))", lock) //@ lock !pg-of-session
	if err != nil { return err }
	for item := range job { // the lock is mine //@ work
		resource.Write(item) //@ check write
	}
	_, err = conn.ExecContext(ctx, "SELECT pg_advisory_unlock(hashtext($1))", lock) //@ release !pg-unlock-unread
	return err
	// after an error or a refusal: disconnect, sleep, start over //@ again pause
	//@ [hide]
}
