/**
 * The program that `runner.ts` bundles to test etcd's member and client. It runs the cases and prints
 * one line of JSON.
 */
import { argv } from "node:process";
import { failedCases } from "./failure.ts";
import { MEMBER_CASES } from "./member-cases.ts";

if (argv[2]?.startsWith("{"))
  process.stdout.write(`${JSON.stringify({ failed: failedCases(MEMBER_CASES, JSON.parse(argv[2])) })}\n`);
