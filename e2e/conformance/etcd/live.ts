/**
 * `conformance etcd --live COUNT [FIRST] [--topics NAMES] [--release X]`: records random programs on a real etcd and
 * replays them on simulated clusters of one and three members. The programs mix all features, or cycle through the
 * topics in `programs/` (`--topics all`, or a list such as `--topics reads,users`).
 *
 * Unlike the committed recordings, a fresh one can depend on timing. So a program that differs is recorded twice more,
 * and fails only if those two recordings agree. Programs that crash a real 3.4.23 are skipped.
 */
import { releaseOf } from "../../../engine/node/release.ts";
import { UsageError } from "../../../engine/node/usage.ts";
import { findEtcd, type InstalledEtcd } from "./installed.ts";
import { takeOption, runTwoAtATime } from "./options.ts";
import type { EtcdProgram } from "./programs/builders.ts";
import { TOPICS } from "./programs/index.ts";
import { recordProgram } from "./recorder.ts";
import { etcdSuite } from "./suite.ts";

const USAGE = "usage: conformance etcd --live COUNT [FIRST] [--topics all|NAME,…] [--release X]";

type Outcome = { readonly type: "passed" } | { readonly type: "skipped" | "FAILED"; readonly why: string };

/** @returns the exit code */
export async function live(args: readonly string[]): Promise<number> {
  const rest = [...args];
  const release = takeOption(rest, "release");
  const named = (takeOption(rest, "topics") ?? "mix").split(",");
  const names = named.join() === "all" ? Object.keys(TOPICS) : named;
  const [count, first] = [Number(rest[0] ?? "100"), Number(rest[1] ?? "1001")];
  const isKnown = names.every((name) => name in TOPICS);
  if (!Number.isSafeInteger(count) || !Number.isSafeInteger(first) || count < 1 || !isKnown)
    throw new UsageError(USAGE);
  const etcd = findEtcd(release);
  if (etcd === null) return 0;
  process.stderr.write(
    `${count} programs for the real etcd ${etcd.version} and the simulated ${releaseOf(etcd.version)}\n`,
  );
  const programs = Array.from({ length: count }, (_, i) => {
    const make = TOPICS[names[(first + i) % names.length] as string] as (seed: number) => EtcdProgram;
    return make(first + i);
  });
  const counts = { passed: 0, skipped: 0, FAILED: 0 };
  await runTwoAtATime(programs, async (program) => {
    const outcome = await compare(etcd, program);
    counts[outcome.type] += 1;
    if (outcome.type !== "passed") process.stdout.write(`${outcome.type} ${program.name}: ${outcome.why}\n`);
  });
  process.stdout.write(`${counts.skipped} skipped\n${counts.passed} passed, ${counts.FAILED} failed\n`);
  return counts.FAILED === 0 ? 0 : 1;
}

async function compare(etcd: InstalledEtcd, program: EtcdProgram): Promise<Outcome> {
  let why = "";
  const recorded = async (): Promise<string | null> => {
    try {
      return await recordProgram(etcd, program);
    } catch (error) {
      why = error instanceof Error ? error.message : String(error);
      return null;
    }
  };
  const once = await recorded();
  if (once === null) return { type: "skipped", why: `the real etcd crashed (${why})` };
  if ((await replay(once)) === null) return { type: "passed" };
  const [twice, thrice] = [await recorded(), await recorded()];
  if (twice === null || twice !== thrice)
    return { type: "skipped", why: "the real etcd's responses vary between runs" };
  const difference = await replay(twice);
  return difference === null ? { type: "passed" } : { type: "FAILED", why: difference };
}

/** @returns the difference, or null */
function replay(text: string): Promise<string | null> {
  return etcdSuite.run("", text);
}

export { record } from "./record.ts";
