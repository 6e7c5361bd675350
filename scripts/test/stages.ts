/** The stages of the three test tiers. The quick and full tiers do not overlap. */
import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import { optionalProgram } from "../lib/apt.ts";
import { ensureTestChromium } from "../lib/browsers.ts";
import { readText, ROOT } from "../lib/files.ts";
import { runSource } from "../lib/process.ts";
import { allBrowsers, endToEnd, journeys, quickSite, sizeBudgets } from "./browser.ts";
import { result } from "./results.ts";
import {
  actionlint,
  cli,
  type Context,
  external,
  externalData,
  fuzz,
  liveFuzz,
  type Runner,
  script,
  vitest,
  vitestWith,
} from "./runners.ts";
import { browserTiers } from "./tiers.ts";

type Tier = "quick" | "full" | "long";

/**
 * A stage runs `alone` if it depends on real time, or shares
 * files with another stage. Its `install` fetches its tools early, while the other stages run.
 */
type Stage = { name: string; alone?: boolean; install?: () => Promise<unknown> } & { [T in Tier]?: Runner };

/** The unit tests already run our own recordings. */
const notIn =
  (recordings: string): ((file: string) => boolean) =>
  (file) =>
    !existsSync(join(ROOT, "e2e/conformance/recordings", recordings, basename(file)));
const hasHelpText = (file: string) => /\\n(?:USAGE|Usage):\\n/.test(readText(file));
const SEARCHES = ["engine/verify/search/cases", "engine/verify/search/report-cards"];
const OWN_LOCKS = ["engine/guest/samples", "engine/guest/variants"];
const NARRATION = "e2e/contracts/narration/narration";
/** Another stage has the second core, and a third process would slow both. */
const oneWorker = (...args: string[]): Runner => vitest("--maxWorkers=1", ...args);
/** Runs the tests on all the inputs of which the full tier takes a sample. */
const unsampled = (...args: string[]): Runner => vitestWith({ LONG_TIER: "1" }, ...args);
const transcripts = externalData("etcd-raft");

export const STAGES: readonly Stage[] = [
  // The build comes first, because the unit tests reuse its replays.
  { name: "site for the journeys", quick: quickSite },
  { name: "mutants", long: cli("mutants", ...(transcripts === null ? [] : ["--transcripts", transcripts])) },
  { name: "build and size budgets", full: sizeBudgets },
  { name: "transcripts of go.etcd.io/raft", quick: external("raft", "etcd-raft") },
  { name: "more programs of etcd 3.7.4", full: external("etcd", "etcd-kv-3.7", notIn("etcd/3.7.4")) },
  { name: "more programs of etcd 3.4.23", full: external("etcd", "etcd-kv", notIn("etcd/3.4.23")) },
  { name: "sessions of etcdctl 3.7.4", full: external("etcdctl", "etcdctl-3.7/sessions") },
  { name: "help texts of etcdctl 3.4.23", full: external("etcdctl", "etcdctl/sessions", hasHelpText) },
  live("raft", 5_000),
  // Releases are pinned, because whichever one is installed may rightly answer differently.
  live("etcd", 220, "--topics", "all", "--release", "3.7.4"),
  { name: "live: etcd 3.4.23", alone: true, long: liveOldEtcd },
  live("etcd-faults", 1, "--release", "3.7.4"),
  { name: "live: incidents on etcd", alone: true, long: vitest("e2e/conformance/incidents/real-etcd") },
  live("etcdctl", 50, "--release", "3.7.4"),
  live("redis", 300, "--release", "8.8.0"),
  live("zookeeper", 300, "--release", "3.9.6"),
  live("redisson", 100, "--release", "4.8.0"),
  live("kubernetes", 300, "--release", "1.34.3"),
  live("postgres", 300),
  { name: "live: listings on postgres", alone: true, long: cli("conformance", "postgres", "--live", "listings") },
  fuzzing("raft", { quick: 2, full: 60, long: 10_000 }),
  fuzzing("etcd", { quick: 1, full: 15, long: 1_000 }, "--system", "etcd"),
  fuzzing("lock labs", { quick: 1, full: 12, long: 1_000 }, "--labs"),
  { name: "unit tests", quick: vitest("--project=shared") },
  { name: "fault search", full: oneWorker(...SEARCHES), long: unsampled(...SEARCHES) },
  { name: "own locks", full: oneWorker(...OWN_LOCKS), long: unsampled(...OWN_LOCKS) },
  { name: "live: ioredis", alone: true, long: vitest("engine/guest/real-ioredis") },
  { name: "live: pg", alone: true, long: vitest("engine/guest/real-pg") },
  { name: "narration", full: vitest(NARRATION), long: unsampled(NARRATION) },
  { name: "parser work", long: vitestWith({ WORK_RUNS: "2000" }, "scripts/check/work") },
  { name: "tooling", full: oneWorker("--project=tooling") },
  { name: "workflows", full: actionlint },
  // This also compiles the spec files, which the end-to-end tests would otherwise do with one core idle.
  { name: "tiers of the browser tests", full: browserTiers },
  { name: "listings", full: script("scripts/listings.ts") },
  // This stage keeps every core busy by itself, so it starts when the others are about to end.
  { name: "slow unit tests", full: vitest("--project=slow"), long: unsampled("--project=slow") },
  { name: "listings with planted mistakes", alone: true, long: script("scripts/listings.ts", "--planted") },
  { name: "browser journeys", alone: true, install: ensureTestChromium, quick: journeys },
  { name: "end-to-end tests", alone: true, install: installClients, full: endToEnd("full"), long: endToEnd("long") },
];

/** A word selects from the quick and full tiers, or from the long tier if only that has a match. */
export function selectStages(tier: Tier, words: readonly string[]): (Stage & { run: Runner })[] {
  const matching = (word: string, ...tiers: Tier[]): (Stage & { run: Runner })[] =>
    STAGES.filter(({ name }) => name.includes(word)).flatMap((stage) =>
      tiers.flatMap((each) => (stage[each] === undefined ? [] : [{ ...stage, run: stage[each] }])),
    );
  const word = words.join(" ");
  if (tier !== "quick" || word === "") return matching(word, tier);
  const usual = matching(word, "quick", "full");
  return usual.length > 0 ? usual : matching(word, "long");
}

/** Compares random programs with the real server. */
function live(suite: string, programs: number, ...flags: string[]): Stage {
  return { name: `live: ${suite}`, alone: true, long: liveFuzz(suite, programs, ...flags) };
}

/** Some of these tests run a real etcdctl, whose build would starve the browser beside them. */
async function installClients(): Promise<void> {
  await allBrowsers();
  await runSource("scripts/test/harness.ts", ["conformance", "etcd", "--live", "1", "--release", "3.7.4"], {
    output: "keep",
  });
}

async function liveOldEtcd(context: Context) {
  if ((await optionalProgram("etcd", "etcd-server")) === null) return result({ skipped: ["etcd is not installed"] });
  return await liveFuzz("etcd", 220, "--release", "3.4.23")(context);
}

/** Seeds start at 1001. The full tier continues where the quick tier stops. */
function fuzzing(system: string, { quick, full, long }: Record<Tier, number>, ...flags: string[]): Stage {
  const seeds = (after: number, upTo: number): Runner => fuzz(...flags, "--seeds", `${1_001 + after}..${1_000 + upTo}`);
  return {
    name: `fuzz: ${system}`,
    quick: seeds(0, quick),
    full: seeds(quick, full),
    long: seeds(0, long),
  };
}
