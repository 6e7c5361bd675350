/** Somebody at a terminal, who asks one thing after another. */
import { setTimeout as sleep } from "node:timers/promises";

// What the application brings.
declare const orders: { at: number; request: string }[];
declare const ask: (request: string) => Promise<string>;

export async function run() {
  //@ [show]
  const start = performance.now();
  for (const order of orders) {
    await sleep(Math.max(0, start + order.at - performance.now())); //@ wait
    console.log(await ask(order.request)); //@ ask
  }
  //@ [hide]
}
