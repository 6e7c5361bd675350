/** Runs `buggy` or `fixed` as two processes, and checks that both names are on the guest list. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { extname } from "node:path";
import { fileURLToPath } from "node:url";
import { get, retry } from "./etcd.mjs";

const program = fileURLToPath(new URL(`${process.argv[2] ?? "buggy"}${extname(import.meta.url)}`, import.meta.url));
const exits = [];

for (const name of ["alice", "bob"]) {
  // Lockstep names a client after its process, which argv0 sets.
  const worker = spawn(process.execPath, [...process.execArgv, program, name], { argv0: name });
  const exit = once(worker, "exit");
  exits.push(exit);
  worker.stdout.pipe(process.stdout);
  worker.stderr.pipe(process.stderr);
  // The next worker starts when this one has the lock, so every run has the same order.
  await Promise.race([once(worker.stdout, "data"), exit]);
}
await Promise.all(exits);

const guests = await retry(() => get("/guests/list"));
const isComplete = guests === "alice;bob;" || guests === "bob;alice;";
console.log(isComplete ? "ok" : `FAIL: expected alice and bob, but the list is "${guests}"`);
process.exitCode = isComplete ? 0 : 1;
