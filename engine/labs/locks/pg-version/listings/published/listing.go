// No lock: an update under a version column.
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
	me string
	think func(value int) int
)

func run() error {
	//@ [show]
	for {
		var value, version int
		const read = `SELECT value, version FROM counters WHERE name = $1`
		err := db.QueryRowContext(ctx, read, lock).Scan(&value, &version) //@ read
		if err != nil { return err }
		next := think(value) //@ think
		err = db.QueryRowContext(ctx, `UPDATE counters
			SET value = $1, version = version + 1, writer = $2 WHERE name = $3
			AND version = $4 RETURNING version`, next, me, lock, version).Scan(&version) //@ update !pg-version-guards
		if err != sql.ErrNoRows { return err } //@ close
	}
	// after an error: sleep, start over //@ again pause !pg-unknown
	//@ [hide]
}
