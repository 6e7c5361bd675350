/**
 * `conformance redis --live COUNT [FIRST]`: runs random programs on a real redis-server and on the simulated one, and
 * compares every reply and published event.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { MS } from "../../../engine/base/units.ts";
import type { Push } from "../../../engine/systems/redis/core/protocol.ts";
import { ServerProcess } from "../server-process.ts";
import { compareSeeds, recordAgain } from "../real-runs.ts";
import type { Installed } from "../real-system.ts";
import { repliesMatch } from "./compare.ts";
import { RedisGenerator } from "./generator.ts";
import { REAL_REDIS } from "./installed.ts";
import { RealRedisConnection, startServer } from "./real-server.ts";
import { recordTrace } from "./recorder.ts";
import type { RedisStep } from "./step.ts";
import { TraceTestbed } from "./trace-testbed.ts";
import { ClientIds, readablePush } from "./trace.ts";

const OPTIONS = ["--notify-keyspace-events", "KEA"];
const INVALIDATE = "__redis__:invalidate";
/** Connection S subscribes to all events. */
const OPENING = [
  ["DEBUG", "SET-ACTIVE-EXPIRE", "0"],
  ["CLIENT", "ID"],
  ["PSUBSCRIBE", "__key*@0__:*"],
  ["PSUBSCRIBE", "lock:*"],
  ["SUBSCRIBE", INVALIDATE],
].map((args): RedisStep => ({ op: "cmd", conn: "S", args }));
/**
 * A key may expire between the real reply and the simulated one. Such timing differences do not repeat on every try.
 */
const TRIES = 3;
const SHOWN_STEPS = 7;

/** @returns the exit code */
export function live(args: readonly string[]): Promise<number> {
  return compareSeeds(REAL_REDIS, args, async (server, seed) => {
    const program = [...OPENING, ...new RedisGenerator(seed).program()];
    for (let tries = 1; ; tries += 1) {
      const difference = await compare(server, program);
      if (difference === null && tries > 1) process.stdout.write(`seed ${seed}: matched on attempt ${tries}\n`);
      if (difference === null || tries === TRIES) return difference;
    }
  });
}

/** `conformance redis --record [NAME…]`. */
export function record(args: readonly string[]): Promise<number> {
  return recordAgain(REAL_REDIS, args, recordTrace);
}

/** Returns the first difference, or null. Each program gets a fresh server, so a seed is reproducible by itself. */
async function compare(installed: Installed, program: readonly RedisStep[]): Promise<string | null> {
  const server = await ServerProcess.make();
  try {
    await startServer(server, installed, OPTIONS);
    const both = new SideBySide(server.port, new TraceTestbed(OPTIONS, [], installed.release));
    for (const [i, step] of program.entries()) {
      const difference = await both.runStep(step);
      if (difference !== null)
        return [
          `step ${i}`,
          ...program
            .slice(0, i + 1)
            .slice(-SHOWN_STEPS)
            .map(describeStep),
          difference,
        ].join("\n");
    }
    return null;
  } finally {
    await server.remove();
  }
}

interface Client {
  readonly real: RealRedisConnection;
  /** The commands since MULTI, whose replies EXEC returns. */
  queued: (readonly string[])[];
}

class SideBySide {
  readonly #port: number;
  readonly #simulation: TraceTestbed;
  readonly #clients = new Map<string, Client>();
  readonly #ids = new ClientIds();
  readonly #began = Date.now();

  constructor(port: number, simulation: TraceTestbed) {
    this.#port = port;
    this.#simulation = simulation;
  }

  /** @returns the difference, or null */
  async runStep(step: RedisStep): Promise<string | null> {
    if (step.op === "sleep") return sleep(step.ms).then(() => null);
    const client = await this.#client(step.conn);
    const args = this.#ids.expand(step.args);
    const sentAt = Date.now() - this.#began;
    const wanted = await client.real.command(args);
    // On a busy machine a key can expire while the real server responds, so simulated time follows real time.
    this.#simulation.sleep(Math.max(0, sentAt - Math.floor(this.#simulation.now / MS)));
    const got = this.#simulation.command(step.conn, args);
    if (wanted === null || got === null || !repliesMatch(args, wanted, got, client.queued))
      return `  redis ${JSON.stringify(wanted ?? "no answer")}\n  sim   ${JSON.stringify(got ?? "no answer")}`;
    this.#ids.noteReply(step.conn, args, wanted);
    // SCAN deletes the expired keys that it finds in its own order.
    const isUnordered = [args, ...client.queued].some(([name]) => name === "SCAN");
    if (wanted.type === "status" && wanted.value === "QUEUED") client.queued.push(args);
    else if (wanted.type === "status" && args[0] === "MULTI") client.queued = [];
    return this.#published(isUnordered);
  }

  async #published(isUnordered: boolean): Promise<string | null> {
    const { real } = await this.#client("S");
    // Once PING is answered, all messages published earlier have arrived.
    await real.command(["PING"]);
    const simulated: Push[] = [];
    for (let push = this.#simulation.nextPush("S", 0); push !== null; push = this.#simulation.nextPush("S", 0))
      simulated.push(push);
    const [wanted, got] = [real.pushes.splice(0), simulated].map((pushes) => {
      const all = pushes.map((push) => JSON.stringify(readablePush(push).slice(-2)));
      // The position of an invalidation among a command's events is unspecified.
      const [invalidations, events] = [
        all.filter((one) => one.includes(INVALIDATE)),
        all.filter((one) => !one.includes(INVALIDATE)),
      ];
      return [...(isUnordered ? events.sort() : events), ...invalidations.sort()].join(" ");
    });
    return wanted === got ? null : `  published by redis: ${wanted}\n  by the simulation:  ${got}`;
  }

  async #client(name: string): Promise<Client> {
    const known = this.#clients.get(name);
    if (known !== undefined) return known;
    const client = { real: await RealRedisConnection.open(this.#port), queued: [] };
    this.#clients.set(name, client);
    this.#simulation.open(name, "main");
    return client;
  }
}

function describeStep(step: RedisStep): string {
  return step.op === "sleep"
    ? `  sleep ${step.ms}`
    : `  ${step.conn}> ${step.args.map((arg) => JSON.stringify(arg)).join(" ")}`;
}
