/** Tells what has become of the old Redis lock, and never asks for it. */
import { setTimeout as sleep } from "node:timers/promises";
import { type RedisClientType } from "redis";

// What the application brings.
declare const redis: RedisClientType;
declare const lock: string;
declare const retry: number; // ms
declare const tell: (news: string) => void;

export async function run() {
  //@ [show]
  // each command waits 500 ms at most
  let seen: string | null = null, told = "";
  for (;;) {
    const value = await redis.get(lock); // null: it is free //@ look
    const news = value !== null && value !== seen ? "acquired"
      : seen === null || told === "expired" ? null
      : Number(seen) < Date.now() ? "expired"
      : value === null ? "released" : null;
    if (news !== null) { tell(news); told = news; } //@ tell
    seen = value;
    await sleep(retry); //@ pause
  }
  //@ [hide]
}
