/** Flags and help text of `lockstep explore`. The flags of the cluster and the run file are those of `lockstep etcd`. */
import { resolve } from "node:path";
import type { EtcdOptions } from "../../../bin/etcd.mjs";
import { checkWritable, type FileKind, isDeviceOrPipe } from "../output-file.ts";
import { FLAGS as ETCD_FLAGS, optionsOf, readCommandLine, timeoutIn } from "../flags.ts";
import { lockstepLine } from "../launcher.ts";
import { checkOptions, numberIn } from "../options.ts";
import { UsageError } from "../usage.ts";
import type { Shard } from "./planned-runs.ts";
import { DEFAULT_KINDS, type Kind } from "./priority.ts";

const example = (): string => lockstepLine("explore", "--", "go", "test", "-count=1", "./...");

export const helpText = (): string => `Usage: lockstep explore [flags] -- COMMAND …

  ${example()}

Runs the command against a simulated etcd cluster, then reruns it with one fault at each distinct etcd call,
most promising first: it pauses the caller, delays the request, drops the reply or crashes the leader.
It also pauses a holder between its calls, and isolates single workers of a process that has several.
A run fails if the command exits with a non-zero code or hangs. A failure is confirmed if it repeats, and
the command then passes without the fault. The command finds the members in ETCDCTL_ENDPOINTS and
ETCD_ENDPOINTS (host:port,…) and in ETCD_URLS (http://host:port,…). For localhost:2379, add --ports 2379,0,0.

  --all             continue after the first confirmed failure
  --max-runs N      try only the N most promising faults; the clean run and reruns do not count
  --confirm N       a failure must repeat N times, and the command then pass N times (default: 1)
  --jobs N          concurrent runs, for tests that share no files or ports (default: 1)
  --timeout TIME    a run hangs if the command takes longer than TIME plus the fault's duration
                    (default: twice the clean run + the lease TTL + 10s; 10m for the clean run)
  --shard I/N       try the Ith of N parts of the search, such as 2/4
  --kill-clients    also kill the caller
  --expire-leases   also expire the caller's lease early; these two faults fail many correct tests
  --no-strict       only warn if no two clients compete, as in a test that uses no lock
  --json            print a report on standard output; everything else goes to standard error
  --junit FILE      write a JUnit XML report
  --out FILE        where to save the first confirmed failure's run file (default: a temporary folder)
  --no-mask         keep the real values and passwords in reports, run files and links (default: --mask)
  --seed, --members, --release, --ports, --cert-file, --key-file, --allow-host, --page,
  --quota-backend-bytes, --max-request-bytes, --max-txn-ops
                    as in ${lockstepLine("etcd", "--help")}
  -v, --version     print the version
  -h, --help        print this help

Exit code: 0 if nothing was found, 1 for a confirmed failure, 2 if the search could not run, was interrupted,
or tested nothing: no fault could be injected, or no two clients competed.`;

const { fault: _fault, faults: _faults, "list-faults": _list, ...SHARED } = ETCD_FLAGS;
const FLAGS = {
  ...SHARED,
  all: { type: "boolean" },
  "max-runs": { type: "string" },
  confirm: { type: "string" },
  jobs: { type: "string" },
  shard: { type: "string" },
  "kill-clients": { type: "boolean" },
  "expire-leases": { type: "boolean" },
  junit: { type: "string" },
} as const;

const LIMIT_FLAGS = ["quota-backend-bytes", "max-request-bytes", "max-txn-ops"] as const;
/** A failure is only reproduced on the same cluster. */
const CLUSTER_FLAGS = [
  "seed",
  "members",
  "release",
  "ports",
  "cert-file",
  "key-file",
  "allow-host",
  ...LIMIT_FLAGS,
] as const;
const JOBS_MAX = 64;
const CONFIRMATIONS_MAX = 100;

export type ExploreLine = ReturnType<typeof readExploreLine>;

export interface Settings {
  readonly command: readonly string[];
  readonly flags: ExploreLine["flags"];
  readonly cluster: EtcdOptions;
  /** The arguments that give `lockstep etcd` the same cluster. */
  readonly clusterArgs: readonly string[];
  readonly kinds: readonly Kind[];
  readonly jobs: number;
  readonly maxRuns: number;
  readonly confirmations: number;
  /** In seconds. Null for the default. */
  readonly timeout: number | null;
  readonly shard: Shard | null;
}

export function readExploreLine(args: readonly string[]) {
  return readCommandLine<typeof FLAGS>(args, FLAGS);
}

/** The report of the user's own test runner is not Lockstep's to replace. */
export const JUNIT_FILE: FileKind = {
  name: "a JUnit report of lockstep explore",
  start: /^<\?xml[^]*<testsuite name="lockstep explore"/,
};

export function settingsOf({ flags, command }: ExploreLine): Settings {
  for (const name of ["seed", "members", "release", "ports", "allow-host", ...LIMIT_FLAGS] as const)
    checkClusterFlag(name, flags);
  const cluster = optionsOf(flags);
  const { ports } = checkOptions(cluster);
  const jobs = flags.jobs === undefined ? 1 : countIn("--jobs", flags.jobs, JOBS_MAX);
  if (jobs > 1 && ports.some((port) => port !== 0))
    throw new UsageError(`--jobs ${jobs}: concurrent runs cannot share --ports ${flags.ports}.`);
  const { junit, out } = flags;
  if (junit !== undefined) checkWritable(junit, "--junit", JUNIT_FILE);
  if (junit !== undefined && out !== undefined && resolve(junit) === resolve(out) && !isDeviceOrPipe(out))
    throw new UsageError(`--junit and --out both name ${out}. Give each its own file.`);
  const limits = {
    maxRuns: flags["max-runs"] === undefined ? Infinity : countIn("--max-runs", flags["max-runs"], Infinity),
    confirmations: flags.confirm === undefined ? 1 : countIn("--confirm", flags.confirm, CONFIRMATIONS_MAX),
    timeout: flags.timeout === undefined ? null : timeoutIn(flags.timeout),
    shard: flags.shard === undefined ? null : shardIn(flags.shard),
  };
  if (command.length === 0 || command[0] === "") throw new UsageError(`Name the command to test, as in: ${example()}`);
  const kinds: Kind[] = [...DEFAULT_KINDS];
  if (flags["kill-clients"]) kinds.push("crash");
  if (flags["expire-leases"]) kinds.push("lease-expiry");
  const clusterArgs = CLUSTER_FLAGS.flatMap((name) => [flags[name] ?? []].flat().flatMap((one) => [`--${name}`, one]));
  return { command, flags, cluster, clusterArgs, kinds, jobs, ...limits };
}

/** The messages of `checkOptions` name no flag, because the Node API shares them. */
function checkClusterFlag(name: (typeof CLUSTER_FLAGS)[number], flags: ExploreLine["flags"]): void {
  try {
    checkOptions(optionsOf({ [name]: flags[name] }));
  } catch (error) {
    throw error instanceof UsageError ? new UsageError(`--${name} ${String(flags[name])}: ${error.message}`) : error;
  }
}

function countIn(flag: string, text: string, max: number): number {
  const count = numberIn(text);
  if (count >= 1 && count <= max) return count;
  throw new UsageError(
    `${flag} ${text}: use a whole number ${max === Infinity ? "of 1 or more" : `from 1 to ${max}`}.`,
  );
}

function shardIn(text: string): Shard {
  const [index = 0, count = 0] = /^\d+\/\d+$/.test(text) ? text.split("/").map(Number) : [];
  if (index >= 1 && index <= count) return { index, count };
  throw new UsageError(`--shard ${text}: use I/N with I from 1 to N, such as 2/4.`);
}
