/**
 * Resumes stopped processes if this process dies without doing so, as it does on SIGKILL. A shell in a session of its
 * own reads the current list from a pipe, and acts on the last one when the pipe closes.
 */
import { spawn } from "node:child_process";
import type { Socket } from "node:net";
import { plainLocale, type ProcessEntry } from "./process-table.ts";

/** Prints the start time of process `$1` as `ProcessEntry.started` has it. */
const printStart = (): string =>
  process.platform === "linux"
    ? 'read -r stat < "/proc/$1/stat" && set -- ${stat##*) } && echo "${20}"'
    : 'ps -o lstart= -p "$1" | tr -d " "';

const script = (): string => `started() { ${printStart()}; }
while read -r line; do stopped=$line; done
for one in $stopped; do [ "$(started "\${one%%=*}")" = "\${one#*=}" ] && kill -CONT "\${one%%=*}"; done`;

export class ResumeWatchdog {
  /** Missing if the shell could not be started. */
  readonly #pipe: Socket | undefined;

  constructor() {
    const shell = spawn("/bin/sh", ["-c", script()], {
      stdio: ["pipe", "ignore", "ignore"],
      detached: true,
      env: plainLocale(),
    });
    shell.on("error", () => undefined).unref();
    this.#pipe = (shell.stdin as Socket | null)?.on("error", () => undefined).unref();
  }

  update(stopped: Iterable<ProcessEntry>): void {
    this.#pipe?.write(`${Array.from(stopped, ({ pid, started }) => `${pid}=${started}`).join(" ")}\n`);
  }

  close(): void {
    this.#pipe?.end();
  }
}
