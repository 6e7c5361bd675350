/** The old Redis lock, whose value says until when it is held. */
import { setTimeout as sleep } from "node:timers/promises";
import { type RedisClientType } from "redis";

// What the application brings.
declare const redis: RedisClientType;
declare const lock: string;
declare const ttl: number; // ms
declare const retry: number; // ms
declare const limit: AbortSignal; // ends the wait for the lock
declare const keepsDeadline: boolean;
declare const job: AsyncIterable<string>;
declare const resource: { write(item: string, token?: string | number): Promise<void> };

let deadline = 0;

export async function run() {
  //@ [show]
  // each command waits 500 ms at most
  let mine: string;
  for (;;) {
    deadline = performance.now() + ttl;
    mine = String(Date.now() + ttl); //@ stamp !client-clock
    if (await redis.setNX(lock, mine)) break; // it is mine //@ setnx
    const shown = await redis.get(lock); //@ get
    // null: no number, so never over; sleep //@ get-nil !nil-unhandled
    if (Number.parseInt(String(shown)) < Date.now()) {
      mine = String(Date.now() + ttl);
      if ((await redis.getSet(lock, mine)) === shown) break; // it is mine //@ getset !getset-moves-expiry
    }
    await sleep(retry); //@ pause
    if (limit.aborted) return;
  }
  await redis.pExpire(lock, ttl); //@ expire !expire-apart
  for await (const item of job) { // the lock is mine //@ work
    if (keepsDeadline && performance.now() >= deadline) break; //@ check
    await resource.write(item); //@ write
  }
  await redis.del(lock); //@ release !deletes-anothers-lock
  //@ [hide]
}
