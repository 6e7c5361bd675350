/** Runs a real etcd as a single member on loopback. */
import { type ChildProcess, spawn } from "node:child_process";
import { mkdtempSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePort, until } from "../loopback.ts";
import type { InstalledEtcd } from "./installed.ts";

const START_WITHIN_MS = 20_000;

export class RealEtcd {
  /** The client URL. */
  readonly url: string;
  readonly peerUrl: string;
  readonly version: string;
  readonly #program: string;
  readonly #flags: readonly string[];
  readonly #folder = mkdtempSync(join(tmpdir(), "lockstep-etcd-"));
  #process: ChildProcess | null = null;
  #ended: Promise<void> = Promise.resolve();

  private constructor({ version, etcd }: InstalledEtcd, url: string, peerUrl: string, flags: readonly string[]) {
    this.version = version;
    this.#program = etcd;
    this.url = url;
    this.peerUrl = peerUrl;
    this.#flags = flags;
  }

  /** @param flags with their 3.4 names */
  static async start(installed: InstalledEtcd, flags: readonly string[] = []): Promise<RealEtcd> {
    const [url = "", peerUrl = ""] = [await freePort(), await freePort()].map((port) => `http://127.0.0.1:${port}`);
    const etcd = new RealEtcd(installed, url, peerUrl, flagsOf(installed.version, flags));
    try {
      await etcd.#start();
    } catch (error) {
      await etcd.destroy();
      throw error;
    }
    return etcd;
  }

  async #start(): Promise<void> {
    const urls = ["--listen-client-urls", this.url, "--advertise-client-urls", this.url];
    const peers = ["--listen-peer-urls", this.peerUrl, "--initial-advertise-peer-urls", this.peerUrl];
    const own = ["--name", "n1", "--data-dir", join(this.#folder, "data"), "--initial-cluster", `n1=${this.peerUrl}`];
    const process = spawn(this.#program, [...own, ...urls, ...peers, ...this.#flags], { stdio: "ignore" });
    this.#process = process;
    this.#ended = new Promise((resolve) => process.once("exit", () => resolve()));
    const isUp = await until(async () => process.exitCode !== null || (await this.#isServing()), START_WITHIN_MS);
    if (!isUp || process.exitCode !== null) throw new Error("etcd did not start");
  }

  async #isServing(): Promise<boolean> {
    try {
      const answer = await fetch(`${this.url}/v3/kv/range`, { method: "POST", body: '{"key":"AA=="}' });
      await answer.text();
      return answer.status < 500;
    } catch {
      return false;
    }
  }

  /** Keeps the data directory. */
  async restart(mode: "graceful" | "kill"): Promise<void> {
    await this.#stop(mode === "kill" ? "SIGKILL" : "SIGTERM");
    await this.#start();
  }

  async #stop(signal: "SIGKILL" | "SIGTERM"): Promise<void> {
    this.#process?.kill(signal);
    await this.#ended;
  }

  async destroy(): Promise<void> {
    await this.#stop("SIGKILL");
    await rm(this.#folder, { recursive: true, force: true });
  }
}

/** Experimental flags were renamed in 3.6, and 3.7 rejects the old names. */
function flagsOf(version: string, flags: readonly string[]): readonly string[] {
  return /^3\.[0-5]\./u.test(version) ? flags : flags.map((flag) => flag.replace(/^--experimental-/u, "--"));
}
