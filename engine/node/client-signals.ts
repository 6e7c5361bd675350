/** Mirrors the pause, resume and crash of a client's slot with SIGSTOP, SIGCONT and SIGKILL to its real process. */
import type { StopObstacles } from "../gateway/faults/unreachable.ts";
import type { ClientProcesses } from "../gateway/headless-run.ts";
import type { ProcessId } from "../bus/command.ts";
import { type ClientProcess, UNKNOWN } from "./client-identity.ts";
import type { ProcessTree } from "./process-tree.ts";

type Stop = "pause" | "crash";

const VERBS = { pause: "pause", crash: "kill" } as const;
const NO_COMMAND = "Lockstep signals only the processes of a command that it started, and no command was given";

/** Why no client at all can be paused, or killed. */
export function stopObstacles(hasCommand: boolean, platform: NodeJS.Platform = process.platform): StopObstacles {
  if (!hasCommand) return { pause: NO_COMMAND, crash: NO_COMMAND };
  return platform === "win32"
    ? { pause: 'Windows has no SIGSTOP, so a client cannot be paused; "isolate" it instead' }
    : {};
}

export class ClientSignals implements ClientProcesses {
  /** How often `canStop` has refused a connected client, and its latest reason. */
  refusals = 0;
  lastRefusal = "";
  readonly #tree: ProcessTree | null;
  readonly #processesAt: (slot: ProcessId) => readonly ClientProcess[];
  readonly #warn: (message: string) => void;
  readonly #warned = new Set<string>();
  /** Cached for each connection, because a fault that waits asks again after every round. */
  readonly #isMember = new WeakMap<ClientProcess, boolean>();
  readonly #paused = new Map<ProcessId, readonly number[]>();

  constructor(
    tree: ProcessTree | null,
    processesAt: (slot: ProcessId) => readonly ClientProcess[],
    warn: (message: string) => void,
  ) {
    this.#tree = tree;
    this.#processesAt = processesAt;
    this.#warn = warn;
  }

  canStop(slot: ProcessId, how: Stop): boolean {
    const processes = this.#processesAt(slot);
    if (processes.length === 0 || this.#tree?.isClosed === true) return false;
    for (const client of processes) {
      const obstacle = stopObstacles(this.#tree !== null)[how] ?? this.#obstacleOf(client);
      if (obstacle === null) continue;
      this.refusals += 1;
      this.lastRefusal = `cannot ${VERBS[how]} ${client.name}: ${obstacle}`;
      if (!this.#warned.has(this.lastRefusal)) this.#warn(this.lastRefusal);
      this.#warned.add(this.lastRefusal);
      return false;
    }
    return true;
  }

  mirror(slot: ProcessId, change: "paused" | "resumed" | "crashed"): void {
    const pids = [...new Set(this.#processesAt(slot).map(({ pid }) => pid))];
    if (change === "paused") {
      this.#paused.set(slot, pids);
      for (const pid of pids) this.#tree?.pause(pid);
      return;
    }
    if (change === "crashed") for (const pid of pids) this.#tree?.kill(pid);
    for (const pid of this.#paused.get(slot) ?? []) this.#tree?.resume(pid);
    this.#paused.delete(slot);
  }

  #obstacleOf(client: ClientProcess): string | null {
    if (client.pid === UNKNOWN.pid)
      return "its process cannot be identified, as happens with a container or another user";
    if (client.pid === process.pid) return "it runs in the same process as the cluster; start it as a child process";
    const isMember = this.#isMember.get(client) ?? this.#tree?.has(client.pid) === true;
    this.#isMember.set(client, isMember);
    return isMember ? null : `its process is not a descendant of ${this.#tree?.rootName}`;
  }
}
