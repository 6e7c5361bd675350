/** The program that `runner.ts` bundles to test etcd's store. It runs every case and prints one line of JSON. */
import { argv } from "node:process";
import { failedCases } from "./failure.ts";
import { STORE_CASES } from "./store-cases.ts";

if (argv[2] === "{}") process.stdout.write(`${JSON.stringify({ failed: failedCases(STORE_CASES) })}\n`);
