/**
 * The program that `plant.ts` bundles to test etcd's member and client. It runs every case and prints one line of JSON.
 */
import { argv } from "node:process";
import { MEMBER_CASES, type MemberCase, playMemberCase } from "./member-cases.ts";

export interface MemberTrialResult {
  readonly failed: readonly { readonly name: MemberCase; readonly wrong: string }[];
}

const failed: MemberTrialResult["failed"] = MEMBER_CASES.flatMap((name) => {
  const wrong = playMemberCase(name);
  return wrong === null ? [] : [{ name, wrong }];
});
if (argv[2] === "{}") process.stdout.write(`${JSON.stringify({ failed } satisfies MemberTrialResult)}\n`);
