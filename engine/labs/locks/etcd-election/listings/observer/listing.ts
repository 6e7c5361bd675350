/** Follows who leads an election, and never campaigns. */
import { once } from "node:events";
import { type Etcd3, type IKeyValue, type Watcher } from "etcd3";

// What the application brings.
declare const etcd: Etcd3;
declare const name: string;
declare const show: (leader: IKeyValue) => void;

export async function run() {
  //@ [show]
  // callOptions: a deadline of 10 s, for a renewal of 1 s
  for (;;) {
    const { kvs: [leader], header } = await etcd.getAll().prefix(name + "/") //@ read
      .sort("Create", "Ascend").limit(1).exec();
    const from = etcd.watch().startRevision(String(+header.revision + 1));
    const watch = (leader ? from.key(leader.key) : from.prefix(name + "/")).watcher(); //@ watch
    if (leader) { show(leader); watch.on("put", show); }
    await next(watch, leader ? "delete" : "put"); //@ await
    await watch.cancel(); //@ unwatch
  }
  //@ [hide]
}

/** Waits for an event, for the watch to fail, or for the signal. */
async function next(watch: Watcher, event: "data" | "put" | "delete", signal?: AbortSignal) {
  await once(watch, event, { signal }).catch(() => {});
}
