/** Flags and help text of `lockstep etcd`. Usage errors are reported before the cluster starts. */
import type { EtcdOptions } from "../../bin/etcd.mjs";
import { RELEASES } from "../systems/etcd/core/releases.ts";
import { checkOption, type FlagTable, type FlagValues, parseUnchecked, spellingsOf } from "./arguments.ts";
import type { FaultFile } from "../gateway/faults/file.ts";
import { UsageError } from "./usage.ts";
import { lockstepLine } from "./launcher.ts";
import { numberIn, portOptions } from "./options.ts";
import { checkWritable, RUN_FILE } from "./output-file.ts";
import { readTextFile } from "./text-file.ts";

const EXAMPLE_FAULT = "when a client holds the lock, crash the leader";

export const helpText = (): string => `Usage: lockstep etcd [flags] [-- COMMAND …]

  ${lockstepLine("etcd", "--fault", EXAMPLE_FAULT, "--", "go", "test", "-count=1", "./...")}

Starts a simulated etcd cluster, runs the command against it, and exits with the command's exit code.
If the command succeeded but a fault never triggered or no client connected, the exit code is 3.
A fault that can never trigger gives 2 at once.
Without a command it serves until Ctrl+C. The command finds the members in ETCDCTL_ENDPOINTS and
ETCD_ENDPOINTS (host:port,…) and in ETCD_URLS (http://host:port,…).

  --fault LINE    a fault such as "after 2s, kill the leader"; repeatable
  --faults FILE   a file with one fault per line; repeatable
  --list-faults   print the syntax of fault lines, after checking any that are given
  --no-strict     only warn if a fault never triggers or no client connects
  --strict        also exit 3 if the recording hit its size limit
  --json          print a report on standard output; the command's output goes to standard error
  --timeout TIME  kill the command after this time, such as 90s, and exit 124
  --seed N        random seed for the cluster's timeouts, delays and ids (default: 1)
  --members N     cluster size, 1 to 9 (default: 3)
  --ports A,B,C   one port per member (default: free ports)
  --cert-file F, --key-file F   also accept TLS on the ports
  --allow-host NAME             also serve HTTP/1 requests for this host name; repeatable
  --release R     etcd version to simulate: ${RELEASES.join(" (default) or ")}
  --heartbeat-interval MS       as in etcd (default: 100)
  --election-timeout MS         as in etcd: from five heartbeats to 50000 (default: 1000)
  --quota-backend-bytes N       as in etcd; -1 for none (default, or 0: 64 MiB, because all members share one process)
  --max-request-bytes N         as in etcd, up to 10 MiB (default: 1.5 MiB)
  --max-txn-ops N               as in etcd (default: 128)
  --out FILE      where to save the run file (default: a temporary folder)
  --page URL      print a link to this Lockstep page, if the run fits in a link
  --no-mask       keep the real values and passwords in the log, the file and the link (default: --mask)
  -v, --version   print the version
  -h, --help      print this help`;

const TEXT = { type: "string" } as const;
const LIST = { type: "string", multiple: true } as const;
const SWITCH = { type: "boolean" } as const;
export const FLAGS = {
  faults: LIST,
  fault: LIST,
  "list-faults": SWITCH,
  strict: { ...SWITCH, negatable: true },
  json: SWITCH,
  timeout: TEXT,
  seed: TEXT,
  members: TEXT,
  ports: TEXT,
  "cert-file": TEXT,
  "key-file": TEXT,
  "allow-host": LIST,
  release: TEXT,
  "heartbeat-interval": TEXT,
  "election-timeout": TEXT,
  "quota-backend-bytes": TEXT,
  "max-request-bytes": TEXT,
  "max-txn-ops": TEXT,
  out: TEXT,
  page: TEXT,
  mask: { ...SWITCH, negatable: true },
  version: { ...SWITCH, short: "v" },
  help: { ...SWITCH, short: "h" },
} as const;

export type Flags<Table extends FlagTable = typeof FLAGS> = FlagValues<Table>;

export interface CommandLine<Table extends FlagTable = typeof FLAGS> {
  readonly flags: Flags<Table>;
  readonly command: readonly string[];
  /** Every `--fault` and `--faults`, in the order given, because "TIME later" refers to the line before. */
  readonly faults: readonly { readonly isFile: boolean; readonly value: string }[];
}

/** The command starts after `--`, or at the first word that is not a flag, because PowerShell can drop the `--`. */
export function readCommandLine<Table extends FlagTable = typeof FLAGS>(
  args: readonly string[],
  table: FlagTable = FLAGS,
): CommandLine<Table> {
  const all = parseUnchecked(args, table).tokens;
  const options = all
    .slice(0, all.findIndex(({ kind }) => kind !== "option") >>> 0)
    .filter((one) => one.kind === "option");
  const end = all[options.length]?.index ?? args.length;
  for (const option of options) checkOption(option, table, "put -- before your command, or see --help.");
  const last = options.at(-1);
  if (
    args[end] !== "--" &&
    last?.name === "fault" &&
    !/\s/.test(last.value ?? "") &&
    last.value !== "heal" &&
    end < args.length
  )
    throw new UsageError(`Put the fault in double quotes: --fault "${last.value} ${args[end]} …".`);
  if (
    args[end] !== "--" &&
    args.slice(end).includes("--") &&
    args.slice(end, args.indexOf("--")).some((arg) => isOwnFlag(arg, table))
  )
    throw new UsageError(`Unexpected argument "${args[end]}": flags come first, and the command follows --.`);
  return {
    flags: parseUnchecked(args.slice(0, end), table).values as Flags<Table>,
    command: args.slice(args[end] === "--" ? end + 1 : end),
    faults: options.flatMap(({ name, value = "" }) =>
      /^faults?$/.test(name) ? [{ isFile: name === "faults", value }] : [],
    ),
  };
}

function isOwnFlag(arg: string, table: FlagTable): boolean {
  return arg.startsWith("--") && spellingsOf(table).includes(arg.slice(2));
}

export function optionsOf({ seed, members, release, page, out, ...rest }: Flags): EtcdOptions {
  if (page !== undefined && !(/^https?:/.test(page) && URL.canParse(page)))
    throw new UsageError(`--page ${page}: the URL must start with http:// or https://.`);
  if (out !== undefined) checkWritable(out, "--out", RUN_FILE);
  const number = (text: string | undefined): number | undefined => (text === undefined ? undefined : numberIn(text));
  return {
    seed: number(seed),
    members: number(members),
    heartbeatInterval: number(rest["heartbeat-interval"]),
    electionTimeout: number(rest["election-timeout"]),
    quotaBytes: number(rest["quota-backend-bytes"]),
    maxRequestBytes: number(rest["max-request-bytes"]),
    maxTxnOps: number(rest["max-txn-ops"]),
    ...portOptions(rest),
    release: release as EtcdOptions["release"],
  };
}

export function faultSources({ faults }: CommandLine): (FaultFile & { readonly name: string })[] {
  const inline = faults.filter(({ isFile }) => !isFile);
  return faults.map((fault) => {
    const { isFile, value } = fault;
    if (isFile)
      return { name: value, text: readTextFile(value, "--faults"), place: (line) => `${value}, line ${line}` };
    const name = inline.length === 1 ? "--fault" : `--fault number ${inline.indexOf(fault) + 1}`;
    return { name, text: value, place: (line) => (/[\r\n]/.test(value) ? `${name}, line ${line}` : name) };
  });
}

const SECONDS_PER: Readonly<Record<string, number>> = { ms: 0.001, s: 1, m: 60, min: 60, h: 3_600 };

/** The value of `--timeout`, in seconds. */
export const timeoutIn = (text: string): number => secondsIn("--timeout", text, 24);

export function secondsIn(flag: string, text: string, hoursMax: number): number {
  const [, number, unit = "s"] = /^(\d+(?:\.\d+)?)(ms|s|m|min|h)?$/.exec(text) ?? [];
  const seconds = Number(number) * (SECONDS_PER[unit] ?? Number.NaN);
  if (seconds > 0 && seconds <= hoursMax * 3_600) return seconds;
  throw new UsageError(`${flag} ${text}: use a time such as 90s or 5m, above zero and up to ${hoursMax}h.`);
}
