/** Runs a real server as a child process, with a free port and a temporary folder. */
import { type ChildProcess, spawn, type SpawnOptions } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePort, until } from "./loopback.ts";

const START_WITHIN_MS = 60_000;

export class ServerProcess {
  readonly port: number;
  readonly folder = mkdtempSync(join(tmpdir(), "lockstep-server-"));
  readonly #endsBy: NodeJS.Signals;
  #child: ChildProcess | null = null;

  private constructor(port: number, endsBy: NodeJS.Signals) {
    this.#endsBy = endsBy;
    this.port = port;
  }

  /** Does not start the server. The caller must remove it when done. */
  static async make(endsBy: NodeJS.Signals = "SIGKILL"): Promise<ServerProcess> {
    return new ServerProcess(await freePort(), endsBy);
  }

  /** Kills the server first if it is running, and keeps its files. */
  async start(
    program: string,
    args: readonly string[],
    serves: (port: number) => Promise<boolean>,
    options: SpawnOptions = {},
  ): Promise<void> {
    await this.kill();
    const child = spawn(program, args, { ...options, stdio: "ignore" });
    await once(child, "spawn");
    this.#child = child;
    child.once("exit", () => (this.#child = null));
    const hasEnded = (): boolean => this.#child === null;
    if (!(await until(() => hasEnded() || serves(this.port), START_WITHIN_MS)) || hasEnded())
      throw new Error(`${program} did not start`);
  }

  get isRunning(): boolean {
    return this.#child !== null;
  }

  signal(signal: NodeJS.Signals): void {
    this.#child?.kill(signal);
  }

  async kill(): Promise<void> {
    if (this.#child?.kill(this.#endsBy)) await once(this.#child, "exit");
  }

  async remove(): Promise<void> {
    await this.kill();
    await rm(this.folder, { recursive: true, force: true, maxRetries: 3 });
  }
}
