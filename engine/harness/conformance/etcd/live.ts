/**
 * `conformance etcd --live COUNT [FIRST] [--topics NAMES] [--release X]`: records random programs on a real etcd and
 * replays them on simulated clusters of one and three members. The programs mix all features, or cycle through the
 * topics in `programs/` (`--topics all`, or a list such as `--topics reads,users`).
 *
 * Unlike the committed recordings, a fresh one can depend on timing. So a program that differs is recorded twice more,
 * and fails only if those two recordings agree. Programs that crash a real 3.4.23 are skipped.
 */
import { UsageError } from "../../../node/usage.ts";
import { findEtcd, type InstalledEtcd } from "./installed.ts";
import { takeOption, twoAtOnce } from "./options.ts";
import { TOPICS } from "./programs/index.ts";
import type { Program } from "./programs/kit.ts";
import { recordProgram } from "./recorder.ts";
import { releaseOf } from "../../../node/release.ts";
import { etcdSuite } from "./suite.ts";

const USAGE = "usage: conformance etcd --live COUNT [FIRST] [--topics all|NAME,…] [--release X]";

type Outcome = { readonly type: "alike" } | { readonly type: "skipped" | "FAILED"; readonly why: string };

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
    `${count} programs for the real etcd ${etcd.version} and the page's ${releaseOf(etcd.version)}\n`,
  );
  const programs = Array.from({ length: count }, (_, i) => {
    const make = TOPICS[names[(first + i) % names.length] as string] as (seed: number) => Program;
    return make(first + i);
  });
  const counts = { alike: 0, skipped: 0, FAILED: 0 };
  await twoAtOnce(programs, async (program) => {
    const outcome = await compare(etcd, program);
    counts[outcome.type] += 1;
    if (outcome.type !== "alike") process.stdout.write(`${outcome.type} ${program.name}: ${outcome.why}\n`);
  });
  process.stdout.write(`${counts.skipped} skipped\n${counts.alike} passed, ${counts.FAILED} failed\n`);
  return counts.FAILED === 0 ? 0 : 1;
}

async function compare(etcd: InstalledEtcd, program: Program): Promise<Outcome> {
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
  if (once === null) return { type: "skipped", why: `the real etcd did not survive it (${why})` };
  if ((await played(once)) === null) return { type: "alike" };
  const [twice, thrice] = [await recorded(), await recorded()];
  if (twice === null || twice !== thrice) return { type: "skipped", why: "the real etcd answers now so, now so" };
  const difference = await played(twice);
  return difference === null ? { type: "alike" } : { type: "FAILED", why: difference };
}

/** @returns the difference, or null */
function played(text: string): Promise<string | null> {
  return etcdSuite.run("", text);
}

export { record } from "./record.ts";
