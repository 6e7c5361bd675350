/** `lockstep etcd`: a cluster for as long as a command runs. Its own lines go to standard error. */
import { accessSync, constants as files, mkdtempSync, writeFileSync } from "node:fs";
import { constants, tmpdir } from "node:os";
import { dirname, join, resolve as absolute } from "node:path";
import { parseArgs } from "node:util";
import spawn from "cross-spawn";
import type { Etcd, EtcdOptions, Report } from "../../../bin/etcd.mjs";
import { RULES } from "../../check/violation.ts";
import { RELEASES } from "../../etcd/releases.ts";
import { FaultProblem } from "../../gateway/faults/phrases.ts";
import { vocabulary } from "../../gateway/faults/vocabulary.ts";
import { RUN_FILE_ENDING } from "../../scenario/run-file.ts";
import { startEtcd } from "./cluster.ts";
import { numberIn, portOptions } from "./options.ts";
import { readTextFile } from "./text-file.ts";

const HELP = `Usage: lockstep etcd [flags] [-- COMMAND …]

Starts a simulated etcd cluster, runs the command against it, and ends with the command's exit code.
Without a command it serves until Ctrl+C. The command finds the members in ETCDCTL_ENDPOINTS and
ETCD_ENDPOINTS (host:port,…) and in ETCD_URLS (http://host:port,…).

  --faults FILE   lines such as: while a client holds the lock, crash the leader
  --fault LINE    one such line; may be given several times
  --list-faults   print the words that they can use
  --seed N        fixes the cluster's timeouts, delays and ids (default: 1)
  --members N     1 to 9 (default: 3)
  --ports A,B,C   one for each member (default: free ones)
  --cert-file F, --key-file F   the ports take TLS as well
  --release R     ${RELEASES.join(" (default) or ")}
  --out FILE      where the run file goes (default: a temporary folder)
  --page URL      print a link to this Lockstep page, if the run fits one
  --mask          mask values and passwords in file and link
  -h, --help      print this help`;

const [TEXT, SWITCH] = [{ type: "string" }, { type: "boolean" }] as const;
const FLAGS = {
  faults: TEXT,
  fault: { ...TEXT, multiple: true },
  "list-faults": SWITCH,
  seed: TEXT,
  members: TEXT,
  ports: TEXT,
  "cert-file": TEXT,
  "key-file": TEXT,
  release: TEXT,
  out: TEXT,
  page: TEXT,
  mask: SWITCH,
  help: { ...SWITCH, short: "h" },
} as const;
const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

type Flags = ReturnType<typeof parseArgs<{ options: typeof FLAGS }>>["values"];

/** @returns the exit code */
export async function etcdCommand(args: readonly string[]): Promise<number> {
  const { own, command } = splitArguments(args);
  let flags: Flags = {};
  let etcd: Etcd;
  try {
    flags = parseArgs({ args: own, options: FLAGS }).values;
    if (flags.help || flags["list-faults"]) return print(flags.help ? HELP : listOfFaults());
    etcd = await startEtcd(optionsOf(flags));
  } catch (error) {
    const { message } = error as Error;
    say(error instanceof FaultProblem ? `${flags.faults ?? "--fault"}, ${message}` : `${message}\n\n${HELP}`);
    return 2;
  }
  say(`etcd at ${etcd.endpoints.join()}`);
  const code = await run(command, etcd.env);
  const report = await etcd.stop();
  tell(report);
  keep(report, flags);
  return code === 0 && report.broken !== null ? 1 : code;
}

/** The command starts after `--`, or at the first word that is not a flag, because PowerShell can drop the `--`. */
function splitArguments(args: readonly string[]): { own: string[]; command: string[] } {
  const { tokens } = parseArgs({ args: [...args], options: FLAGS, strict: false, tokens: true });
  const first = tokens.find(({ kind }) => kind !== "option")?.index ?? args.length;
  const end = args.includes("--") ? args.indexOf("--") : first;
  return { own: args.slice(0, end), command: args.slice(args[end] === "--" ? end + 1 : end) };
}

function optionsOf({ seed, members, release, faults, fault = [], page, out, ...rest }: Flags): EtcdOptions {
  if (page !== undefined && !(/^https?:/.test(page) && URL.canParse(page)))
    throw new Error(`--page ${page}: an address begins with http:// or https://.`);
  if (out !== undefined) accessSync(dirname(out), files.W_OK);
  return {
    seed: seed === undefined ? undefined : numberIn(seed),
    members: members === undefined ? undefined : numberIn(members),
    ...portOptions(rest),
    release: release as EtcdOptions["release"],
    faults: [...(faults === undefined ? [] : [readTextFile(faults).trimEnd()]), ...fault].join("\n"),
    onStrike: (strike) => say(`${strike.seconds.toFixed(3)} s: ${strike.fault} (${strike.struck.join(", ")})`),
  };
}

/** Exit codes are a shell's. Signals are passed on, so that the run is kept when the command has ended. */
function run([program, ...args]: readonly string[], env: Etcd["env"]): Promise<number> {
  return new Promise((resolve) => {
    if (program === undefined) return SIGNALS.forEach((signal) => process.once(signal, () => resolve(0)));
    const child = spawn(program, args, { stdio: "inherit", env: { ...process.env, ...env } });
    for (const signal of SIGNALS) process.once(signal, () => child.kill(signal));
    child.on("exit", (code, signal) => resolve(code ?? 128 + constants.signals[signal ?? "SIGKILL"]));
    child.on("error", ({ code, message }: NodeJS.ErrnoException) => {
      say(code === "ENOENT" ? `${program}: command not found` : message);
      resolve(code === "ENOENT" ? 127 : 126);
    });
  });
}

function tell({ lost, unstruck, isFull, broken }: Report): void {
  for (const { seconds, name, lock, held } of lost)
    say(
      `${seconds.toFixed(3)} s: ${name} lost ${held ? `${lock} without letting go of it` : `a place in the line for ${lock}`}`,
    );
  for (const line of unstruck) say(`never struck: ${line}`);
  if (isFull) say("the record was full: from then on, connections were closed");
  say(broken ?? `the cluster kept all ${Object.keys(RULES).length} rules`);
}

function keep(report: Report, { page, out, mask: masked = false }: Flags): void {
  try {
    const link = page === undefined ? null : report.link(page, { masked });
    if (link !== null) say(`replay: ${link}`);
    else if (page !== undefined) say("the run is too long for a link");
    if (link === null || out !== undefined) {
      const file = out ?? join(mkdtempSync(join(tmpdir(), "lockstep-")), `run${RUN_FILE_ENDING}`);
      writeFileSync(file, report.runFile({ masked }), { mode: 0o600 });
      say(`to replay the run, drop this file on the page: ${absolute(file)}`);
    }
    if (!masked) say("it holds all that the programs sent, passwords too; --mask hides the values");
  } catch (error) {
    say(`the run was not kept: ${(error as Error).message}`);
  }
}

function listOfFaults(): string {
  const lists = Object.entries(vocabulary()).map(([kind, forms]) => [kind, ...forms].join("\n  "));
  return ['A line is "MOMENT, FAULT" or "MOMENT, FAULT for TIME". A TIME is 200ms, 1.5s or 2min.', ...lists].join(
    "\n\n",
  );
}

function print(text: string): 0 {
  process.stdout.write(`${text}\n`);
  return 0;
}

function say(line: string): void {
  process.stderr.write(`lockstep: ${line}\n`);
}
