/**
 * The program that `runner.ts` bundles to test etcd's member and client. It runs every case and prints
 * one line of JSON.
 */
import { argv } from "node:process";
import { MEMBER_CASES, type MemberCase, runMemberCase } from "./member-cases.ts";

export interface MemberTrialResult {
  readonly failed: readonly { readonly name: MemberCase; readonly failure: string }[];
}

const failed: MemberTrialResult["failed"] = MEMBER_CASES.flatMap((name) => {
  const failure = runMemberCase(name);
  return failure === null ? [] : [{ name, failure }];
});
if (argv[2] === "{}") process.stdout.write(`${JSON.stringify({ failed } satisfies MemberTrialResult)}\n`);
