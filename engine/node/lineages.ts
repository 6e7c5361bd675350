/**
 * Records which processes started a client. Each command of a shell script is a process of its own, so only their
 * ancestry tells a script that releases its lock from a rival that takes it away.
 */
import { ENDED_MAX, LINEAGE_MAX } from "../bus/commands/outside.ts";
import { isRunning, UNKNOWN } from "./client-identity.ts";
import { readProcess } from "./process-table.ts";

export class Lineages {
  /** The numbers of the processes that were running when last seen, by pid. A record holds no pids. */
  readonly #running = new Map<number, number>();
  #count = 0;
  /** A client usually opens several connections in a row, and only the first needs these fields. */
  #latest = UNKNOWN.pid;

  /** The fields for a connection's `open`. On Windows there are none, because reading a parent takes seconds. */
  of(pid: number): { lineage?: number[]; ended?: number[] } {
    if (pid === UNKNOWN.pid || process.platform === "win32" || this.#latest === pid) return {};
    this.#latest = pid;
    const gone = [...this.#running].filter(([known]) => !isRunning({ pid: known })).slice(0, ENDED_MAX);
    for (const [known] of gone) this.#running.delete(known);
    const lineage: number[] = [];
    for (
      let at = pid;
      at > 1 && at !== process.pid && lineage.length < LINEAGE_MAX;
      at = readProcess(at)?.parent ?? 0
    ) {
      const number = this.#running.get(at) ?? (this.#count += 1);
      this.#running.set(at, number);
      lineage.push(number);
    }
    return {
      ...(lineage.length > 1 && { lineage }),
      ...(gone.length > 0 && { ended: gone.map(([, number]) => number) }),
    };
  }
}
