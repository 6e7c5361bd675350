/** Publishes one version of a configuration after another. */
import { setTimeout as sleep } from "node:timers/promises";
import { type Etcd3 } from "etcd3";

// What the application brings.
declare const etcd: Etcd3;
declare const prefix: string;
declare const period: number; // ms
declare const versions: string[];

export async function run() {
  //@ [show]
  // callOptions: a deadline of 10 s, for a renewal of 1 s
  for (const version of versions) {
    await etcd.put(prefix + "config").value(version); //@ put
    await sleep(period); //@ pause
  }
  //@ [hide]
}
