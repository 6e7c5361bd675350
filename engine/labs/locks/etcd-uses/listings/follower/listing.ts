/** Reads what is under a prefix, then follows every change. */
import { once } from "node:events";
import { type Etcd3, type IEvent, type IKeyValue } from "etcd3";

// What the application brings.
declare const etcd: Etcd3;
declare const prefix: string;
declare const reset: (known: IKeyValue[]) => void;
declare const apply: (events: IEvent[]) => void;

export async function run() {
  //@ [show]
  // callOptions: a deadline of 10 s, for a renewal of 1 s
  for (;;) {
    const known = await etcd.getAll().prefix(prefix).exec(); //@ read
    reset(known.kvs);
    const watch = etcd.watch().prefix(prefix) //@ watch
      .startRevision(String(+known.header.revision + 1)).watcher();
    watch.on("data", ({ events }) => apply(events));
    await once(watch, "error"); // meanwhile each event is applied //@ await !watch-from-read
    await watch.cancel(); // compacted: read again //@ unwatch
  }
  //@ [hide]
}
