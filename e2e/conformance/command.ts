/**
 * `npm run conformance`: replays recorded test cases against the simulated systems, and prints how each failure
 * differs.
 *
 * A case is a file, and a folder stands for all case files below it, sorted by path. Without a path, it replays the
 * repository's recordings of the required releases. `--live` generates random cases and compares with the real library
 * or server, and `--record` writes recordings.
 */
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { requiredFolders, type RecordedSystem } from "./recordings.ts";
import type { Suite } from "./suite.ts";
import { UsageError } from "../../engine/node/usage.ts";

const SUITES: Readonly<Record<string, () => Promise<Suite>>> = {
  raft: async () => (await import("./raft/suite.ts")).raftSuite,
  postgres: async () => (await import("./postgres/suite.ts")).postgresSuite,
  zookeeper: async () => (await import("./zookeeper/suite.ts")).zookeeperSuite,
  etcd: async () => (await import("./etcd/suite.ts")).etcdSuite,
  "etcd-faults": async () => (await import("./etcd-faults/suite.ts")).faultMatrixSuite,
  etcdctl: async () => (await import("./etcdctl/suite.ts")).etcdctlSuite,
  redis: async () => (await import("./redis/suite.ts")).redisSuite,
  redisson: async () => (await import("./redisson/suite.ts")).redissonSuite,
  kubernetes: async () => (await import("./kubernetes/suite.ts")).kubernetesSuite,
};

type Run = (args: readonly string[]) => Promise<number>;

/** The `--live` and `--record` modes of each suite. */
const LIVE: Readonly<Record<string, () => Promise<{ live: Run; record?: Run }>>> = {
  raft: () => import("./raft/live.ts"),
  postgres: () => import("./postgres/live.ts"),
  zookeeper: () => import("./zookeeper/live.ts"),
  etcd: () => import("./etcd/live.ts"),
  "etcd-faults": () => import("./etcd-faults/live.ts"),
  etcdctl: () => import("./etcdctl/live.ts"),
  redis: () => import("./redis/live.ts"),
  redisson: () => import("./redisson/live.ts"),
  kubernetes: () => import("./kubernetes/live.ts"),
};

export async function conformance([name = "", ...given]: readonly string[]): Promise<number> {
  const load = SUITES[name];
  // The repository has no recordings of go.etcd.io/raft, so that suite needs a path.
  if (load === undefined || (name === "raft" && given.length === 0))
    throw new UsageError(
      `usage: conformance SUITE [PATH…], where SUITE is one of: ${Object.keys(SUITES).join(", ")}. The raft suite requires a PATH.`,
    );
  const loadLive = LIVE[name];
  if (given[0] === "--live" && loadLive !== undefined) return (await loadLive()).live(given.slice(1));
  if (given[0] === "--record") {
    const record = (await loadLive?.())?.record;
    if (record === undefined) throw new UsageError(`The ${name} suite does not support --record.`);
    return record(given.slice(1));
  }
  const suite = await load();
  const paths = given.length > 0 ? given : requiredFolders(name as RecordedSystem);
  const files = paths.flatMap((path) => casesUnder(suite, path));
  if (files.length === 0) throw new UsageError(`No test cases found in: ${paths.join(" ")}`);
  let failed = 0;
  for (const file of files) {
    const failure = await runCase(suite, file);
    if (failure === null) continue;
    failed += 1;
    process.stdout.write(`FAILED ${file}\n${indented(failure)}\n`);
  }
  process.stdout.write(`${files.length - failed} passed, ${failed} failed\n`);
  return failed === 0 ? 0 : 1;
}

function casesUnder(suite: Suite, path: string): readonly string[] {
  const stat = statSync(path, { throwIfNoEntry: false });
  if (stat === undefined) throw new UsageError(`no such file or folder: ${path}`);
  if (!stat.isDirectory()) return [path];
  const names = readdirSync(path, { recursive: true, encoding: "utf8" }).sort();
  return names
    .map((name) => join(path, name))
    .filter((file) => suite.isCase(file) && statSync(file, { throwIfNoEntry: false })?.isFile() === true);
}

async function runCase(suite: Suite, file: string): Promise<string | null> {
  try {
    return await suite.run(file, readFileSync(file, "utf8"));
  } catch (error) {
    return error instanceof Error ? (error.stack ?? error.message) : String(error);
  }
}

function indented(text: string): string {
  return text
    .trimEnd()
    .split("\n")
    .map((line) => `  ${line}`)
    .join("\n");
}
