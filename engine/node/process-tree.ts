/**
 * The processes that Lockstep may signal: a command that it started, and that command's descendants.
 *
 *     const tree = ProcessTree.forCommand();
 *     tree.adopt(spawn(program, args, { env: { ...process.env, ...tree.env } }));
 *     // … tree.pause(pid), tree.resume(pid), tree.kill(pid) …
 *     tree.killAll(); // optional
 *     tree.close();
 *
 * A paused process is resumed by `close`, when this process exits or is interrupted, and by a watchdog if it is killed.
 */
import type { ChildProcess } from "node:child_process";
import { randomBytes } from "node:crypto";
import { type ProcessEntry, readProcess, readProcessTable, variableTest } from "./process-table.ts";
import { ResumeWatchdog } from "./resume-watchdog.ts";
import { SIGNALS } from "./signals.ts";

/** A process can start another while it is being killed, so `killAll` repeats, at most this often. */
const KILL_PASSES_MAX = 10;
/** Init adopts orphans even where it is not an ancestor of this process, as under `docker exec`. */
const INIT_PID = 1;

type Command = Pick<ChildProcess, "pid" | "exitCode" | "signalCode">;

export class ProcessTree {
  /** Add this to the command's environment. It identifies the descendants whose parent has exited. */
  readonly env: Readonly<Record<string, string>>;
  /** Whose descendants these are, for messages. */
  readonly rootName: string;
  readonly #marker: string | null;
  /** The start times of the known members, by pid. A member stays one when its parent exits. */
  readonly #members = new Map<number, string>();
  #command: Command | null = null;
  readonly #paused = new Map<number, ProcessEntry>();
  /** The paused processes that this tree has killed itself. */
  readonly #killed = new Set<number>();
  #hasPausedDied = false;
  #watchdog: ResumeWatchdog | null = null;
  #isClosed = false;

  /** An empty tree, until `adopt` is called. */
  static forCommand(): ProcessTree {
    return new ProcessTree("the command", `LOCKSTEP_RUN_${randomBytes(8).toString("hex").toUpperCase()}`);
  }

  /** The descendants of this process, without this process itself. */
  static forThisProcess(): ProcessTree {
    return new ProcessTree("the process that called startEtcd", null);
  }

  private constructor(rootName: string, marker: string | null) {
    this.rootName = rootName;
    this.#marker = marker;
    this.env = marker === null ? {} : { [marker]: "1" };
  }

  /** Whether the tree was closed or interrupted by a signal. It then pauses nothing more. */
  get isClosed(): boolean {
    return this.#isClosed;
  }

  adopt(command: Command): void {
    this.#command = command;
  }

  /** The pid of a child cannot be reused until Node has reported its exit, so it needs no start time. */
  get #commandPid(): number | undefined {
    return this.#command?.exitCode === null && this.#command.signalCode === null ? this.#command.pid : undefined;
  }

  has(pid: number): boolean {
    return this.#find(pid) !== null;
  }

  /** The living members. */
  pids(): number[] {
    // Windows shows no environments, so without a known member its slow query would find nothing.
    const isTraceable = this.#marker === null || this.#commandPid !== undefined || this.#members.size > 0;
    if (process.platform === "win32" && !isTraceable) return [];
    const [table, isMarked] = [readProcessTable(), this.#markerTest()];
    return [...table.keys()].filter((pid) => this.#find(pid, (one) => table.get(one) ?? null, isMarked) !== null);
  }

  /** Sends SIGSTOP, which Windows does not have. Returns whether the process is a member and was signalled. */
  pause(pid: number): boolean {
    const entry = this.#isClosed || process.platform === "win32" ? null : this.#find(pid);
    if (entry === null) return false;
    this.#paused.set(pid, entry);
    this.#guard().update(this.#paused.values());
    return send(pid, "SIGSTOP");
  }

  /** Resumes a process that `pause` stopped. */
  resume(pid: number): void {
    const entry = this.#paused.get(pid);
    if (entry === undefined) return;
    this.#hasPausedDied ||= this.#hasDied(entry);
    if (isAlive(entry)) send(pid, "SIGCONT");
    this.#paused.delete(pid);
    this.#watchdog?.update(this.#paused.values());
  }

  /** Sends SIGKILL. Returns whether the process is a member and was signalled. */
  kill(pid: number): boolean {
    return this.has(pid) && this.#kill(pid);
  }

  /** Whether something else has ended a process during its pause. */
  get hasPausedDied(): boolean {
    return this.#hasPausedDied || [...this.#paused.values()].some((entry) => this.#hasDied(entry));
  }

  #hasDied(entry: ProcessEntry): boolean {
    return !this.#killed.has(entry.pid) && !isAlive(entry);
  }

  #kill(pid: number): boolean {
    if (this.#paused.has(pid)) this.#killed.add(pid);
    return send(pid, "SIGKILL");
  }

  resumeAll(): void {
    for (const pid of this.#paused.keys()) this.resume(pid);
  }

  /** Sends SIGKILL to every member, which also ends those that are paused. */
  killAll(): void {
    const killed = new Set<number>();
    for (let pass = 0; pass < KILL_PASSES_MAX; pass += 1) {
      const rest = this.pids().filter((pid) => !killed.has(pid));
      if (rest.length === 0) return;
      for (const pid of rest) if (killed.add(pid)) this.#kill(pid);
    }
  }

  /** Resumes every paused process, and pauses no more. Killing still works. */
  readonly close = (): void => {
    this.#isClosed = true;
    this.resumeAll();
    this.#watchdog?.close();
    this.#watchdog = null;
    process.off("exit", this.close);
    for (const signal of SIGNALS) process.off(signal, this.#onSignal);
  };

  /** A stopped process does not act on Ctrl+C until it is resumed. */
  readonly #onSignal = (signal: NodeJS.Signals): void => {
    this.close();
    // Listening has disabled the signal's default action, which is to end this process.
    if (process.listenerCount(signal) === 0) process.kill(process.pid, signal);
  };

  #guard(): ResumeWatchdog {
    if (this.#watchdog !== null) return this.#watchdog;
    process.on("exit", this.close);
    for (const signal of SIGNALS) process.prependListener(signal, this.#onSignal);
    this.#watchdog = new ResumeWatchdog();
    return this.#watchdog;
  }

  #markerTest(): ((pid: number) => boolean) | null {
    return this.#marker === null ? null : variableTest(this.#marker);
  }

  /** Follows the process's parents up to a known member, and returns its entry if there is one. */
  #find(pid: number, read = readerOfProcesses(), isMarked = this.#markerTest()): ProcessEntry | null {
    const line = lineageOf(pid, read);
    const own = new Set([INIT_PID, ...lineageOf(process.pid, read).map((entry) => entry.pid)]);
    const top = line.findIndex((entry) => own.has(entry.pid));
    const below = top < 0 ? line : line.slice(0, top);
    const [entry, eldest] = [below[0], below.at(-1)];
    if (entry === undefined || eldest === undefined) return null;
    // An orphan is adopted by init or by another ancestor of this process. A daemon that was only handed the command's
    // environment does not have the marker itself, so the processes that it starts are not members.
    const isMember =
      below.some((one) => one.pid === this.#commandPid || this.#members.get(one.pid) === one.started) ||
      (isMarked === null ? eldest.parent === process.pid : isMarked(eldest.pid));
    if (isMember) this.#members.set(pid, entry.started);
    return isMember ? entry : null;
  }
}

type ProcessReader = (pid: number) => ProcessEntry | null;

/** Only Linux can read single processes without starting a program for each. */
function readerOfProcesses(): ProcessReader {
  if (process.platform === "linux") return readProcess;
  const table = readProcessTable();
  return (pid) => table.get(pid) ?? null;
}

/** The process and its ancestors, youngest first. */
function lineageOf(pid: number, read: ProcessReader): ProcessEntry[] {
  const line: ProcessEntry[] = [];
  for (let entry = pid > 0 ? read(pid) : null; entry !== null; entry = entry.parent > 0 ? read(entry.parent) : null) {
    const { pid: current } = entry;
    if (line.some((one) => one.pid === current)) break;
    line.push(entry);
  }
  return line;
}

const isAlive = ({ pid, started }: ProcessEntry): boolean => readProcess(pid)?.started === started;

function send(pid: number, signal: NodeJS.Signals): boolean {
  try {
    return process.kill(pid, signal);
  } catch {
    return false;
  }
}
