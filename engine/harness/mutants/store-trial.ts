/** The program that `plant.ts` bundles to test etcd's store. It runs every case and prints one line of JSON. */
import { argv } from "node:process";
import { playStoreCase, STORE_CASES, type StoreCase } from "./store-cases.ts";

export interface StoreTrialResult {
  readonly failed: readonly { readonly name: StoreCase; readonly wrong: string }[];
}

const failed = STORE_CASES.flatMap((name) => {
  const wrong = playStoreCase(name);
  return wrong === null ? [] : [{ name, wrong }];
});
if (argv[2] === "{}") process.stdout.write(`${JSON.stringify({ failed } satisfies StoreTrialResult)}\n`);
