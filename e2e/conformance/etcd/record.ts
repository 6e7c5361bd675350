/**
 * `conformance etcd --record [NAME…] [--release X]`: runs the recorded programs of all releases against a real etcd,
 * and writes the recordings to that release's folder. A new name such as `rights-7` records that topic's random program
 * for that seed.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { UsageError } from "../../../engine/node/usage.ts";
import { RECORDINGS, requiredRecordings } from "../recordings.ts";
import { findEtcd, type InstalledEtcd } from "./installed.ts";
import { takeOption, runTwoAtATime } from "./options.ts";
import { TOPICS } from "./programs/index.ts";
import { recordAgain, recordProgram } from "./recorder.ts";

/** @returns the exit code */
export async function record(args: readonly string[]): Promise<number> {
  const given = [...args];
  const release = takeOption(given, "release");
  // If two releases have a recording of the same name, the newer one is used.
  const known = new Map(
    requiredRecordings("etcd")
      .toReversed()
      .map(([path, text]) => [basename(path, ".jsonl"), text]),
  );
  const names = given.length > 0 ? given : [...known.keys()].toSorted();
  const jobs = names.map((name) => ({ name, ask: recorderOf(name, known.get(name)) }));
  const etcd = findEtcd(release);
  if (etcd === null) return 1;
  const folder = join(RECORDINGS, "etcd", etcd.version);
  mkdirSync(folder, { recursive: true });
  let failed = 0;
  await runTwoAtATime(jobs, async ({ name, ask }) => {
    try {
      writeFileSync(join(folder, `${name}.jsonl`), await ask(etcd));
    } catch (error) {
      failed += 1;
      process.stdout.write(`FAILED ${name}: ${error instanceof Error ? error.message : String(error)}\n`);
    }
  });
  process.stdout.write(`${jobs.length - failed} recorded in ${folder}, ${failed} failed\n`);
  return failed === 0 ? 0 : 1;
}

function recorderOf(name: string, text: string | undefined): (etcd: InstalledEtcd) => Promise<string> {
  if (text !== undefined) return (etcd) => recordAgain(etcd, text);
  const [, topic = "", seed] = /^(\w+)-(\d{1,9})$/u.exec(name) ?? [];
  const make = TOPICS[topic];
  if (make === undefined)
    throw new UsageError(`${name} is neither a recording nor TOPIC-SEED; topics: ${Object.keys(TOPICS).join(", ")}`);
  return (etcd) => recordProgram(etcd, make(Number(seed)));
}
