/** A real server as a child of this program, with a free port and a folder of its own. */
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

  /** Not started yet. Whoever makes one removes it. */
  static async make(endsBy: NodeJS.Signals = "SIGKILL"): Promise<ServerProcess> {
    return new ServerProcess(await freePort(), endsBy);
  }

  /** One that runs is killed first; its files stay. */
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
      throw new Error(`${program} does not start`);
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
