/** A row that names an owner, and says until when. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Pool } from "pg";

// What the application brings.
declare const pool: Pool;
declare const lock: string;
declare const me: string;
declare const ttl: number; // ms
declare const retry: number; // ms
declare const job: AsyncIterable<string>;
declare const resource: { write(item: string, token?: string): Promise<void> };

export async function run() {
  //@ [show]
  const take = `INSERT INTO locks VALUES ($1, $2, $3)
    ON CONFLICT (name) DO UPDATE SET owner = excluded.owner, until = excluded.until
    WHERE locks.until < $4`;
  for (;;) {
    const [until, now] = [new Date(Date.now() + ttl), new Date()];
    if ((await pool.query(take, [lock, me, until, now])).rowCount) break; //@ lock !pg-own-clock
    await sleep(retry); //@ again
  }
  for await (const item of job) { // the lock is mine //@ work
    await resource.write(item); //@ check write
  }
  await pool.query("DELETE FROM locks WHERE name = $1", [lock]); //@ release close !pg-deletes-any
  //@ [hide]
}
