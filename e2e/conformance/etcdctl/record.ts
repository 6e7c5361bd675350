/**
 * `conformance etcdctl --record [NAME…] [--release X]`: reruns the sessions with a real etcdctl and writes them to its
 * release's folder. A release without recordings gets the sessions of the newest release.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { releaseOf } from "../../../engine/node/release.ts";
import { UsageError } from "../../../engine/node/usage.ts";
import { RECORDINGS } from "../recordings.ts";
import { takeOption, runTwoAtATime } from "../etcd/options.ts";
import { findTools, recordSession } from "./real-environment.ts";
import { parseSession, sessionText } from "./session.ts";

/** @returns the exit code */
export async function record(args: readonly string[]): Promise<number> {
  const names = [...args];
  const etcd = findTools(takeOption(names, "release"));
  if (etcd === null) return 1;
  const from = join(RECORDINGS, "etcdctl", releaseOf(etcd.version));
  const to = join(RECORDINGS, "etcdctl", etcd.version);
  const files = names.length === 0 ? readdirSync(from) : names.map((name) => `${name}.jsonl`);
  const missing = files.find((file) => !existsSync(join(from, file)));
  if (missing !== undefined) throw new UsageError(`no such session: ${join(from, missing)}`);
  mkdirSync(to, { recursive: true });
  let failed = 0;
  await runTwoAtATime(files, async (file) => {
    try {
      const session = await recordSession(etcd, parseSession(readFileSync(join(from, file), "utf8")));
      writeFileSync(join(to, file), sessionText(session));
    } catch (error) {
      failed += 1;
      process.stdout.write(`FAILED ${file}: ${String(error)}\n`);
    }
  });
  process.stdout.write(`${files.length - failed} recorded in ${to}, ${failed} failed\n`);
  return failed === 0 ? 0 : 1;
}
