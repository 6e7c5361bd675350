/** PostgreSQL's advisory lock. */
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
    await client.query("SELECT pg_advisory_lock(hashtext($1))", [lock]); //@ lock !pg-of-session
    for await (const item of job) { // the lock is mine //@ work
      await resource.write(item); //@ check write
    }
    await client.query("SELECT pg_advisory_unlock(hashtext($1))", [lock]); //@ release !pg-unlock-unread
  } finally { client.release(true); } //@ close
  // after an error or a refusal: disconnect, sleep, start over //@ again pause
  //@ [hide]
}
