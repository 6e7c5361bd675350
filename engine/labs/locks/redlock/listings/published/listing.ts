/** Redlock: the token lock on a majority of independent Redis servers. */
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { type RedisClientType } from "redis";

// The markers at the ends of lines are explained in docs/internals/listings.md.

// What the application brings.
declare const servers: RedisClientType[];
declare const hasDelex: boolean;
declare const lock: string;
declare const ttl: number; // ms
declare const retry: number; // ms
declare const limit: AbortSignal; // ends the wait for the lock
declare const keepsDeadline: boolean;
declare const job: AsyncIterable<string>;
declare const resource: { write(item: string, token?: string | number): Promise<void> };
declare const giveUp: () => void; // clears up as the end of run does

let deadline = 0;

export async function run() {
  //@ [show]
  let token: string;
  for (;;) {
    token = randomUUID(); //@ begin
    deadline = performance.now() + ttl - ttl / 100 - 2; // less the drift //@ !validity-checked
    const granted = await onAll((each) => each.set(lock, token, //@ ask
      { condition: "NX", expiration: { type: "PX", value: ttl } })); //@ !short-timeout
    if (granted > servers.length / 2 && performance.now() < deadline) break; //@ judge !majority-in-time
    await onAll(release); //@ undo !undo-everywhere
    await sleep(retry / 2 + Math.random() * retry); //@ pause !random-pause
    if (limit.aborted) return giveUp();
  }
  for await (const item of job) { // the lock is mine //@ work
    if (keepsDeadline && performance.now() >= deadline) break; //@ check
    await resource.write(item); //@ write
  }
  // stop the work; giveUp() goes on here too //@ give-back
  await onAll(release); //@ release
  async function onAll(command: (each: RedisClientType) => Promise<unknown>) {
    const answers = await Promise.all(servers.map((each) => // at once
      Promise.race([command(each).catch(() => null), sleep(50)])));
    return answers.filter((answer) => answer === "OK").length;
  }
  function release(each: RedisClientType) { // DELEX: from Redis 8.4 on
    if (hasDelex) return each.delEx(lock, { condition: "IFEQ", matchValue: token });
    return each.eval(`if redis.call('get',KEYS[1]) == ARGV[1]
      then return redis.call('del',KEYS[1]) else return 0 end`,
      { keys: [lock], arguments: [token] });
  }
  //@ [hide]
}
