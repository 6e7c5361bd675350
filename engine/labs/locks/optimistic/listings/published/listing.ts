/** A counter under a version, with no lock at all. */
import { type Etcd3 } from "etcd3";

// What the application brings.
declare const etcd: Etcd3;
declare const counter: string;
declare const rounds: number;
declare const think: (value: string) => Promise<string>;

export async function run() {
  //@ [show]
  // callOptions: a deadline of 10 s, for a renewal of 1 s
  for (let done = 0; done < rounds; ) {
    const [now] = (await etcd.get(counter).exec()).kvs; // none: no key yet //@ read
    const value = await think(now?.value.toString() ?? "0"); //@ think
    const { succeeded } = await etcd //@ compare-and-put !version-guards
      .if(counter, "Mod", "==", Number(now?.mod_revision ?? 0))
      .then(etcd.put(counter).value(value)).commit();
    if (succeeded) done += 1; // else somebody was faster: read again
  }
  //@ [hide]
}
