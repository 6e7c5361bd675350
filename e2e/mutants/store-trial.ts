/** The program that `runner.ts` bundles to test etcd's store. It runs the cases and prints one line of JSON. */
import { argv } from "node:process";
import { failedCases } from "./failure.ts";
import { STORE_CASES } from "./store-cases.ts";

if (argv[2]?.startsWith("{"))
  process.stdout.write(`${JSON.stringify({ failed: failedCases(STORE_CASES, JSON.parse(argv[2])) })}\n`);
