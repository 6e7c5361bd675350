/** The Redis lock of a random token under NX and PX. */
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { type RedisClientType } from "redis";

// What the application brings.
declare const redis: RedisClientType;
declare const hasDelex: boolean;
declare const lock: string;
declare const ttl: number; // ms
declare const period: number; // ms
declare const retry: number; // ms
declare const replicas: number;
declare const limit: AbortSignal; // ends the wait for the lock
declare const keepsDeadline: boolean;
declare const job: AsyncIterable<string>;
declare const resource: { write(item: string, token?: string | number): Promise<void> };
declare const giveUp: () => void; // clears up as the end of run does
declare const lost: () => void; // stops the work, and clears up

let deadline = 0;

export async function run() {
  //@ [show]
  // each command waits 500 ms at most
  const token = randomUUID(); //@ begin
  const expiration = { type: "PX", value: ttl } as const;
  const mine = { keys: [lock], arguments: [token, String(ttl)] };
  for (;;) {
    deadline = performance.now() + ttl;
    if (await redis.set(lock, token, { condition: "NX", expiration })) break; //@ acquire !no-number
    await sleep(retry); //@ pause !redisson-subscribes
    if (limit.aborted) return lost();
  }
  if (replicas > 0 && (await redis.wait(replicas, 1000)) < replicas) return giveUp(); //@ wait !redisson-waits
  const timer = setInterval(() => heartbeat().catch(console.error), period);
  for await (const item of job) { // the lock is mine //@ work
    if (keepsDeadline && performance.now() >= deadline) return lost(); //@ check
    await resource.write(item); //@ write
  }
  clearInterval(timer);
  const ifMine = { condition: "IFEQ", matchValue: token } as const;
  if (hasDelex) await redis.delEx(lock, ifMine); // from Redis 8.4 on //@ release !compare-and-delete
  else await redis.eval(`if redis.call('get',KEYS[1]) == ARGV[1]
    then return redis.call('del',KEYS[1]) else return 0 end`, mine);
  // lost(): stop the work, release //@ lost
  async function heartbeat() { // if there is one: after each period //@ beat-sleep
    const sent = performance.now();
    const renewed = hasDelex //@ beat
      ? await redis.set(lock, token, { condition: "IFEQ", matchValue: token, expiration })
      : await redis.eval(`if redis.call('get',KEYS[1]) == ARGV[1]
          then return redis.call('pexpire',KEYS[1],ARGV[2]) end`, mine);
    if (renewed) deadline = sent + ttl;
    else lost(); // no longer the same token
  }
  //@ [hide]
}
