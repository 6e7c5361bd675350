/** A row that a transaction has selected FOR UPDATE. */
import type { Pool } from "pg";

// What the application brings.
declare const pool: Pool;
declare const lock: string;
declare const job: AsyncIterable<string>;
declare const resource: { write(item: string, token?: string): Promise<void> };

export async function run() {
  //@ [show]
  const client = await pool.connect(); // pool.query may take another one each time
  try {
    await client.query("BEGIN"); //@ begin
    const take = "SELECT name FROM jobs WHERE name = $1 FOR UPDATE";
    const { rowCount } = await client.query(take, [lock]); // NOWAIT, SKIP LOCKED //@ lock !pg-row-unbounded
    if (rowCount === 0) throw new Error("no row, so no lock");
    for await (const item of job) { // the lock is mine //@ work
      await resource.write(item); //@ check write
    }
    await client.query("COMMIT"); //@ release
  } finally { client.release(true); } //@ close
  // after an error or a refusal: disconnect, sleep, start over //@ again pause
  //@ [hide]
}
