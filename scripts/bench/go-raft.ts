/** Builds and runs the driver in `go-raft/`, the peer of the `core` and `puts` benchmarks. */
import { execFile, spawnSync } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Measurement } from "./benchmark.ts";
import { type Log, WORKING_TREE } from "./build.ts";
import type { PeerImplementation } from "./definition.ts";
import { CORE_WORKLOAD, PUT_WORKLOAD, type PutWorkload } from "./put-workload.ts";

const PROGRAM = join(WORKING_TREE, ".tmp/bench/go-raft.exe");
const { members, batch, valueBytes, snapshotEntries } = PUT_WORKLOAD;

const BOTH = [
  `Both: ${members} members on one thread, ${valueBytes}-byte values in batches of ${batch}, messages passed by reference, ` +
    `no latency, and compaction every ${snapshotEntries.toLocaleString("en-US")} entries.`,
  "Go runs with GOMAXPROCS=1, which includes its garbage collector. Lockstep runs in a Chromium worker, " +
    "whose collector and compiler have helper threads.",
];

export const GO_CORE = goRaft("core", CORE_WORKLOAD, [
  "Lockstep: engine/raft alone. Go: RawNode with MemoryStorage. Neither encodes or applies entries.",
  "Go copies entries from its unstable log to MemoryStorage, which has a mutex. Lockstep's core keeps one log.",
  ...BOTH,
]);

export const GO_PUTS = goRaft("puts", PUT_WORKLOAD, [
  "Lockstep: Raft, the write-ahead log on a simulated disk, and the register, from request to response.",
  "Go: RawNode with MemoryStorage, a log of protobuf records with CRC-32C in memory, and a register.",
  "Go's CRC uses the processor's instruction, its writes are synchronous, and it counts responses without building them. " +
    "Lockstep also tracks fsyncs, timers and the client's connection.",
  ...BOTH,
]);

function goRaft(mode: "core" | "puts", workload: PutWorkload, method: readonly string[]): PeerImplementation {
  const measure = async (): Promise<Measurement> => {
    const env = { ...process.env, GOMAXPROCS: "1" };
    const { stdout } = await promisify(execFile)(PROGRAM, [mode, JSON.stringify(workload)], { env });
    return JSON.parse(stdout) as Measurement;
  };
  return { name: "go.etcd.io/raft", method, prepare: (log) => (driver ??= buildDriver(log)).problem ?? measure };
}

/** The outcome of the one build that both workloads use. */
let driver: { readonly problem: string | null } | undefined;

function buildDriver(log: Log): { readonly problem: string | null } {
  if (spawnSync("go", ["version"]).status !== 0)
    return { problem: "Go is not installed. Install it, or put it on the PATH" };
  log("building the driver for go.etcd.io/raft …");
  const cwd = join(import.meta.dirname, "go-raft");
  const { status, stderr } = spawnSync("go", ["build", "-buildvcs=false", "-o", PROGRAM, "."], {
    cwd,
    encoding: "utf8",
  });
  return { problem: status === 0 ? null : `Go could not build the driver: ${stderr.trim().split("\n").at(-1)}` };
}
