/** No lock: an update under a version column. */
import type { Pool } from "pg";

// What the application brings.
declare const pool: Pool;
declare const lock: string;
declare const me: string;
declare const think: (value: number) => Promise<number>;

export async function run() {
  //@ [show]
  const client = await pool.connect();
  try {
    for (;;) {
      const read = `SELECT value, version FROM counters WHERE name = $1`;
      const [row] = (await client.query(read, [lock])).rows; //@ read
      const next = await think(row.value); //@ think
      const { rowCount } = await client.query(`UPDATE counters
        SET value = $1, version = version + 1, writer = $2
        WHERE name = $3 AND version = $4`, [next, me, lock, row.version]); //@ update !pg-version-guards
      if (rowCount) return;
    }
  } finally { client.release(true); } //@ close
  // after an error: sleep, start over //@ again pause !pg-unknown
  //@ [hide]
}
