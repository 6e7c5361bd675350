/** The program that `runner.ts` bundles to test etcd's store. It runs every case and prints one line of JSON. */
import { argv } from "node:process";
import { runStoreCase, STORE_CASES, type StoreCase } from "./store-cases.ts";

export interface StoreTrialResult {
  readonly failed: readonly { readonly name: StoreCase; readonly failure: string }[];
}

const failed = STORE_CASES.flatMap((name) => {
  const failure = runStoreCase(name);
  return failure === null ? [] : [{ name, failure }];
});
if (argv[2] === "{}") process.stdout.write(`${JSON.stringify({ failed } satisfies StoreTrialResult)}\n`);
