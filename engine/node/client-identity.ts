/**
 * Identifies the process at the other end of a connection: via `/proc` on Linux, `lsof` on macOS and `netstat` on
 * Windows.
 */
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { basename, resolve } from "node:path";
import { promisify } from "node:util";
import { NAME_LENGTH_MAX } from "../bus/commands/outside.ts";
import { socketOwner } from "./socket-owners.ts";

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
/** The script comes early, and each further word costs several file lookups. */
const WORDS_MAX = 200;
const SPACES_IN_NAME_MAX = 8;
const INTERPRETERS = /^(?:node|nodejs|bun|deno|java|dotnet|ruby|perl|php|python)[\d.]*$/i;
const FLAGS_WITH_VALUE =
  /^(?:-cp|-classpath|--class-path|--module-path|--add-opens|--source|-r|--require|--import|--loader)$/;

/**
 * @param from the client's port
 * @param to the member's port
 */
export async function clientProcessAt(from: number, to: number): Promise<ClientProcess> {
  try {
    if (process.platform === "linux") return await findViaProc(from, to);
    return await (process.platform === "win32" ? findViaNetstat(from, to) : findViaLsof(from));
  } catch {
    return UNKNOWN;
  }
}

export function isRunning({ pid }: Pick<ClientProcess, "pid">): boolean {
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

async function findViaProc(from: number, to: number): Promise<ClientProcess> {
  const owner = await socketOwner(from, to);
  return owner === null ? UNKNOWN : { pid: owner.pid, name: nameOf(owner.argv) };
}

async function findViaLsof(from: number): Promise<ClientProcess> {
  const pids = (await commandOutput("lsof", "-nPt", `-iTCP:${from}`)).split(/\s+/).map(Number);
  const pid = pids.find((one) => one !== process.pid) ?? process.pid;
  const [line, files] = await Promise.all([
    commandOutput("ps", "-ww", "-o", "args=", "-p", String(pid)),
    commandOutput("lsof", "-a", "-p", String(pid), "-d", "cwd", "-Fn").catch(() => ""),
  ]);
  return { pid, name: nameOf(argumentsInPs(line, /^n(.+)/m.exec(files)?.[1] ?? process.cwd())) };
}

/** `ps` joins the arguments with spaces and no quotes. A space is part of an argument if it is in a file's name. */
export function argumentsInPs(line: string, cwd: string): string[] {
  const [first = "", ...rest] = line.split(" ").slice(0, WORDS_MAX);
  const args = [first];
  while (rest.length > 0) {
    const last = args.pop() ?? "";
    // A class path and a flag such as -Dhome=DIR have paths inside them.
    const path = last.split(/[:=]/).at(-1);
    const continuesName = (_: string, i: number): boolean =>
      existsSync(
        resolve(
          cwd,
          `${path} ${
            rest
              .slice(0, i + 1)
              .join(" ")
              .split(/[/:]/, 1)[0]
          }`,
        ),
      );
    const count = rest.slice(0, SPACES_IN_NAME_MAX).findIndex(continuesName) + 1;
    if (count > 0) args.push([last, ...rest.splice(0, count)].join(" "));
    else args.push(last, ...rest.splice(0, 1));
  }
  return args;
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
