/**
 * Runs a program in real time with the real Redisson and its own Redis, and records the output of MONITOR and the
 * clients.
 */
import { connect, type Socket } from "node:net";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { until } from "../loopback.ts";
import type { Installed } from "../real-system.ts";
import { ask, startServer } from "../redis/real-server.ts";
import { ServerProcess } from "../server-process.ts";
import { Jvm } from "./jvm.ts";
import {
  type ClientLine,
  normaliseCommand,
  LOCK_NAME,
  type RedissonRecording,
  type RedissonObservation,
} from "./recording.ts";

const SIGNALS = { crash: "SIGKILL", pause: "SIGSTOP", resume: "SIGCONT" } as const;
const READY_WITHIN_MS = 240_000;

/** The resources that concurrent recordings share. */
export interface RedissonEnvironment {
  readonly redis: Installed;
  readonly classPath: string;
  /** The JVM for clients that no fault affects. */
  readonly jvm: Jvm;
  /** The number of recordings still being set up. None starts while another's setup loads the machine. */
  preparing: number;
}

export class RedissonRecorder {
  readonly #environment: RedissonEnvironment;
  readonly #program: RedissonRecording;
  readonly #processes = new Map<string, Jvm | ServerProcess>();
  readonly #clients = new Map<ClientLine, ReturnType<Jvm["open"]>>();
  readonly #ports: number[] = [];
  readonly #cleanUps: (() => unknown)[] = [];
  /** With wall-clock timestamps. */
  readonly #seen: RedissonObservation[] = [];

  constructor(environment: RedissonEnvironment, [head, ...lines]: RedissonRecording) {
    this.#environment = environment;
    this.#program = [head, ...lines.filter(({ op }) => op !== "seen")];
  }

  async record(): Promise<RedissonRecording> {
    try {
      this.#environment.preparing += 1;
      await this.#prepare().finally(() => (this.#environment.preparing -= 1));
      await until(() => this.#environment.preparing === 0, READY_WITHIN_MS);
      await sleep(1_000);
      const began = Date.now();
      await Promise.all(this.#program.map((line) => this.#play(line)));
      const seen = this.#seen.map((one) => ({ ...one, at: one.at - began })).filter(({ at }) => at >= 0);
      return [...this.#program, ...thinBusyPolling(seen.toSorted((a, b) => a.at - b.at))];
    } finally {
      for (const cleanUp of this.#cleanUps.toReversed()) await cleanUp();
    }
  }

  async #prepare(): Promise<void> {
    const port = await this.#serve([]);
    if (this.#program[0].replica !== undefined) {
      await this.#serve(["--replicaof", "127.0.0.1", String(port)]);
      await until(
        async () => JSON.stringify(await ask(port, ["INFO", "replication"])).includes("state=online"),
        READY_WITHIN_MS,
      );
    }
    const socket = await monitor(port, this.#seen);
    this.#cleanUps.push(() => socket.destroy());
    for (const line of this.#program) if (line.op === "client") await this.#open(line);
  }

  async #serve(options: readonly string[]): Promise<number> {
    const server = await ServerProcess.make();
    this.#cleanUps.push(() => server.remove());
    await startServer(server, this.#environment.redis, options);
    this.#processes.set(`n${this.#ports.push(server.port)}`, server);
    return server.port;
  }

  async #open(line: ClientLine): Promise<void> {
    const by = `c${this.#clients.size + 1}`;
    const isFaultTarget = this.#program.some((one) => one.op === "fault" && one.process === by);
    const jvm = isFaultTarget ? new Jvm(this.#environment.classPath) : this.#environment.jvm;
    const [{ variant, ttl, fairLockWaitTimeout, replica }] = this.#program;
    const [n1, n2] = this.#ports.map((port) => `redis://127.0.0.1:${port}`);
    const settings = { ...line, client: by, lock: LOCK_NAME, variant, ttl, fairLockWaitTimeout, replica, n1, n2 };
    let first: string | undefined;
    const send = jvm.open(settings, (at, what) => {
      first ??= what;
      this.#seen.push({ op: "seen", at, by, what });
    });
    this.#processes.set(by, jvm);
    this.#clients.set(line, send);
    this.#cleanUps.push(() => (isFaultTarget ? jvm.signal("SIGKILL") : send("close")));
    await until(() => first !== undefined, READY_WITHIN_MS);
    if (first !== "open") throw new Error(`Redisson did not start: ${first ?? "no output"}`);
  }

  async #play(line: RedissonRecording[number]): Promise<void> {
    await sleep(line.op === "case" ? line.endsAt : line.at);
    if (line.op === "client") this.#clients.get(line)?.("run");
    if (line.op === "fault") this.#processes.get(line.process)?.signal(SIGNALS[line.type]);
    if (line.op === "hand") await ask(this.#ports[0] as number, line.args);
  }
}

/** Keeps at most six attempts per 300 ms from a busy-polling client. */
function thinBusyPolling(seen: readonly RedissonObservation[]): readonly RedissonObservation[] {
  const kept: RedissonObservation[] = [];
  for (const one of seen)
    if (kept.filter(({ at, by, what }) => by === one.by && what === one.what && one.at - at < 300).length < 6)
      kept.push(one);
  return kept;
}

/** Connections are identified by the names that their clients set. */
function monitor(port: number, seen: RedissonObservation[]): Promise<Socket> {
  const names = new Map<string, string | undefined>();
  const socket = connect(port, "127.0.0.1");
  socket.write("MONITOR\r\n");
  return new Promise((resolve, reject) => {
    createInterface(socket)
      .on("error", reject)
      .once("line", () => resolve(socket))
      .on("line", (line) => {
        const [, seconds, address = ""] = /^\+([\d.]+) \[\d+ (\S+)\]/.exec(line) ?? [];
        const args = Array.from(line.matchAll(/"((?:[^"\\]|\\.)*)"/g), ([, arg = ""]) => arg);
        if (args[1] === "SETNAME") names.set(address, args[2]);
        const [by, what] = [names.get(address), normaliseCommand(args)];
        if (by !== undefined && what !== null)
          seen.push({ op: "seen", at: Math.round(Number(seconds) * 1_000), by, what });
      });
  });
}
