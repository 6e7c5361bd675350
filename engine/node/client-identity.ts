/**
 * Identifies the process at the other end of a connection: via `/proc` on Linux, `lsof` on macOS and `netstat` on
 * Windows.
 */
import { execFile } from "node:child_process";
import { readdirSync, readFileSync, readlinkSync } from "node:fs";
import { basename } from "node:path";
import { promisify } from "node:util";
import { NAME_LENGTH_MAX } from "../sim/commands/outside.ts";

export interface ClientProcess {
  readonly pid: number;
  readonly name: string;
}

export const UNKNOWN: ClientProcess = { pid: 0, name: "client" };
/**
 * The time limit for identifying a client process. The connection waits meanwhile, which on a busy machine is better
 * than confusing two clients.
 */
const LOOKUP_MS = 5_000;
const INTERPRETERS = /^(?:node|nodejs|bun|deno|java|dotnet|ruby|perl|php|python)[\d.]*$/i;
const FLAGS_WITH_VALUE =
  /^(?:-cp|-classpath|--class-path|--module-path|--add-opens|--source|-r|--require|--import|--loader)$/;

let lastPid = process.pid;

/**
 * @param from the client's port
 * @param to the member's port
 */
export async function clientProcessAt(from: number, to: number): Promise<ClientProcess> {
  try {
    if (process.platform === "linux") return findViaProc(from, to);
    return await (process.platform === "win32" ? findViaNetstat(from, to) : findViaLsof(from));
  } catch {
    return UNKNOWN;
  }
}

export function isRunning({ pid }: ClientProcess): boolean {
  try {
    // Signal 0 only tests whether the process exists.
    return pid !== UNKNOWN.pid && process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** Names a process. For an interpreter, uses its script or main class. No other argument is kept. */
export function nameOf([path = "", ...args]: readonly string[]): string {
  const own = basename(path);
  const at = args.findIndex((arg, i) => !/^(?:-|@|run$)/.test(arg) && !FLAGS_WITH_VALUE.test(args[i - 1] ?? ""));
  const isInline = args.slice(0, at).some((arg) => /^(?:-[ecp]|-pe|--eval|--print)$/.test(arg));
  const script = basename(args[at] ?? "").replace(/\.(?:[cm]?[jt]s|py|rb|pl|php|jar|java|dll)$/, "");
  const name = INTERPRETERS.test(own) && !isInline ? script.replace(/^(?:[a-z]\w*\.)+(?=[A-Z])/, "") : "";
  return (name || own || UNKNOWN.name).slice(0, NAME_LENGTH_MAX);
}

function findViaProc(from: number, to: number): ClientProcess {
  const hex = (port: number): string => port.toString(16).toUpperCase().padStart(4, "0");
  const row = new RegExp(`:${hex(from)} \\w+:${hex(to)} 01(?: +\\S+){5} +(\\d+)`);
  const inTable = (table: string) => row.exec(readFileSync(`/proc/net/${table}`, "latin1"))?.[1];
  const inode = inTable("tcp") ?? inTable("tcp6");
  if (inode === undefined) return UNKNOWN;
  const newestFirst = readdirSync("/proc")
    .map(Number)
    .filter(Boolean)
    .sort((a, b) => b - a);
  const pid = [lastPid, ...newestFirst].find((one) => hasOpen(one, `socket:[${inode}]`));
  if (pid === undefined) return UNKNOWN;
  lastPid = pid;
  return { pid, name: nameOf(readFileSync(`/proc/${pid}/cmdline`, "utf8").split("\0")) };
}

/** Ignores errors: processes and descriptors disappear during the scan, and other users' are unreadable. */
function hasOpen(pid: number, target: string): boolean {
  const unlessGone = <T>(read: () => T): T | undefined => {
    try {
      return read();
    } catch {
      return undefined;
    }
  };
  const files = unlessGone(() => readdirSync(`/proc/${pid}/fd`)) ?? [];
  return files.some((file) => unlessGone(() => readlinkSync(`/proc/${pid}/fd/${file}`)) === target);
}

async function findViaLsof(from: number): Promise<ClientProcess> {
  const pids = (await commandOutput("lsof", "-nPt", `-iTCP:${from}`)).split(/\s+/).map(Number);
  const pid = pids.find((one) => one !== process.pid) ?? process.pid;
  return { pid, name: nameOf((await commandOutput("ps", "-o", "args=", "-p", String(pid))).split(/\s+/)) };
}

async function findViaNetstat(from: number, to: number): Promise<ClientProcess> {
  const pid = pidInNetstat(await commandOutput("netstat", "-ano", "-p", "TCP"), from, to);
  if (pid === null) return UNKNOWN;
  const tasks = await commandOutput("tasklist", "/FI", `PID eq ${pid}`, "/FO", "CSV", "/NH");
  return { pid, name: nameInTasklist(tasks) };
}

/** Windows translates the headings and the states, so this reads only the addresses and the last column. */
export function pidInNetstat(table: string, from: number, to: number): number | null {
  const row = new RegExp(String.raw`^\s*TCP\s+\S+:${from}\s+\S+:${to}\s.*\s([1-9]\d*)\s*$`, "m").exec(table);
  return row === null ? null : Number(row[1]);
}

export function nameInTasklist(csv: string): string {
  return /^"(.+?)(?:\.exe)?",/i.exec(csv)?.[1]?.slice(0, NAME_LENGTH_MAX) ?? UNKNOWN.name;
}

async function commandOutput(program: string, ...args: string[]): Promise<string> {
  const options = { timeout: LOOKUP_MS, maxBuffer: 64 * 1024 * 1024, windowsHide: true };
  return (await promisify(execFile)(program, args, options)).stdout.trim();
}
