/** Benchmarks the gateway over real connections, with and without its page, and a single real etcd for comparison. */
import { readFileSync } from "node:fs";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { present } from "../../engine/base/assert.ts";
import { GatewaySession } from "../../engine/gateway/session.ts";
import { gatewaySpec } from "../../engine/gateway/spec.ts";
import { Run } from "../../engine/run/run.ts";
import { ALL_SYSTEMS } from "../../engine/run/systems.ts";
import type { ProcessId } from "../../engine/bus/command.ts";
import type { OutsideInput } from "../../engine/bus/commands/outside.ts";
import type { LeaseId } from "../../engine/systems/etcd/core/api/ids.ts";
import { NEWEST } from "../../engine/systems/etcd/core/releases.ts";
import { findEtcd, type InstalledEtcd } from "../../e2e/conformance/etcd/installed.ts";
import { RealEtcd } from "../../e2e/conformance/etcd/real-server.ts";
import { bytesOf, TestGrpcClient } from "../../e2e/fixtures/gateway/client.ts";
import { launch, WITH_PAGE } from "../../e2e/fixtures/gateway/launch.ts";
import { type Measurement, median, stopwatch } from "./benchmark.ts";
import { withBrowser } from "./browser.ts";
import {
  type Benchmark,
  type Measure,
  type PeerImplementation,
  SAME_TIME,
  shared,
  timesBaseline,
  type Trial,
} from "./definition.ts";

const CONNECTIONS = 16;
const [WARM_MS, MEASURED_MS] = [3_000, 5_000];
const VALUE_BYTES = 100;
const KEYS = 100_000;

interface Load {
  readonly perSecond: number;
  readonly medianMs: number;
}

const METHOD = [
  `Both: ${CONNECTIONS} gRPC connections from one Node process, each putting ${VALUE_BYTES}-byte values one at a time, for ${MEASURED_MS / 1_000} s after a warm-up.`,
  "Lockstep: three members on one thread, with simulated latency and fsync, every invariant checked and the run recorded. " +
    "The page adds a WebSocket to Chromium, and draws the run.",
  `etcd: release ${NEWEST} with one member, so without replication. It can use every core, and its fsync is real, in the temporary folder.`,
];

export function gatewayBenchmarks(): readonly Benchmark[] {
  const [node, page] = [beside(inNode), beside(inPage)];
  const rate = { unit: "/s", better: "higher", budget: timesBaseline(1.5), headline: true } as const;
  const latency = { unit: "ms", better: "lower", budget: SAME_TIME, headline: true } as const;
  const memory = { unit: "MB", better: "lower" } as const;
  return [
    { name: "gateway-puts", ...rate, target: 500, ...node("perSecond") },
    { name: "gateway-put", ...latency, target: 20, ...node("medianMs") },
    { name: "gateway-page-puts", ...rate, target: 200, ...page("perSecond") },
    { name: "gateway-memory", ...memory, budget: 5, requires: null, measure: hourOfRenewals },
    {
      name: "gateway-keys-memory",
      ...memory,
      budget: 250,
      headline: true,
      requires: "gateway-puts",
      measure: manyKeys,
    },
  ];
}

/** Throughput and latency come from the same load, on our side and on the real etcd that alternates with it. */
function beside(
  gateway: (trial: Trial) => Promise<Load>,
): (metric: keyof Load) => { measure: Measure; peer: PeerImplementation } {
  let installed: InstalledEtcd | null = null;
  const [ours, theirs] = [shared(gateway), shared(() => onRealEtcd(present(installed, "etcd")))];
  return (metric) => {
    const read =
      (side: typeof ours): Measure =>
      async (trial) => ({ value: (await side(trial))[metric], note: `${CONNECTIONS} connections` });
    const prepare = (): Measure | string => {
      let problem = "";
      installed ??= findEtcd(NEWEST, (reason) => (problem = reason));
      return installed === null ? problem : read(theirs);
    };
    return { measure: read(ours), peer: { name: "etcd", method: METHOD, prepare } };
  };
}

/** Runs `work` on each connection. The connections are spread over the endpoints. */
async function onConnections(
  endpoints: readonly string[],
  work: (client: TestGrpcClient, i: number) => Promise<void>,
): Promise<void> {
  const clients = Array.from(
    { length: CONNECTIONS },
    (_, i) => new TestGrpcClient(endpoints[i % endpoints.length] ?? ""),
  );
  try {
    await Promise.all(clients.map(work));
  } finally {
    for (const { session } of clients) session.destroy();
  }
}

async function load(endpoints: readonly string[]): Promise<Load> {
  const took: number[] = [];
  const elapsed = stopwatch();
  await onConnections(endpoints, async (client, i) => {
    for (let from = 0; from < WARM_MS + MEASURED_MS; from = elapsed()) {
      await client.call("KV/Put", { key: `key-${i}`, value: "x".repeat(VALUE_BYTES) });
      if (from > WARM_MS) took.push(elapsed() - from);
    }
  });
  return { perSecond: (1_000 * took.length) / MEASURED_MS, medianMs: median(took) };
}

async function inNode({ build }: Trial): Promise<Load> {
  const { child, endpoints } = await launch(["etcd"], await build.command());
  return await load(endpoints).finally(() => child.kill("SIGKILL"));
}

async function inPage({ build }: Trial): Promise<Load> {
  const { child, endpoints, address } = await launch(WITH_PAGE, await build.commandWithPage());
  return await withBrowser(async (browser) => {
    const page = await browser.newPage({ viewport: { width: 1_280, height: 800 }, locale: "en-US" });
    await page.goto(address);
    await page.getByRole("button", { name: /^n\d: leader/ }).waitFor();
    return await load(endpoints);
  }).finally(() => child.kill());
}

async function onRealEtcd(installed: InstalledEtcd): Promise<Load> {
  const etcd = await RealEtcd.start(installed);
  try {
    return await load([new URL(etcd.url).host]);
  } finally {
    await etcd.destroy();
  }
}

/** The peak resident memory of `lockstep etcd`, as Linux reports it, while it receives distinct keys and values. */
async function manyKeys({ build }: Trial): Promise<Measurement> {
  const { child, endpoints } = await launch(["etcd"], await build.command());
  const peakMb = (): number =>
    (1_024 * Number(/^VmHWM:\s+(\d+)/m.exec(readFileSync(`/proc/${child.pid}/status`, "utf8"))?.[1])) / 1e6;
  try {
    const [idle, elapsed] = [peakMb(), stopwatch()];
    await onConnections(endpoints, async (client, first) => {
      for (let n = first; n < KEYS; n += CONNECTIONS)
        await client.call("KV/Put", { key: `key-${n}`, value: String(n).padStart(VALUE_BYTES, "x") });
    });
    const note = `${KEYS} keys of ${VALUE_BYTES} bytes in ${(elapsed() / 1_000).toFixed(0)} s; ${idle.toFixed(0)} MB before the first`;
    return { value: peakMb(), note };
  } finally {
    child.kill("SIGKILL");
  }
}

/** Runs the session with checkpoints, as the page's worker does, on a manual clock. */
async function hourOfRenewals(): Promise<Measurement> {
  setFlagsFromString("--expose-gc");
  const run = new Run(gatewaySpec(1, [1, 2, 3]), [], undefined, ALL_SYSTEMS);
  let [second, renewed] = [0, 0];
  const session = new GatewaySession(run, () => second * 1_000);
  const log = (input: OutsideInput): void => session.receive([{ type: "outside", client: "p1" as ProcessId, input }]);
  const [id, call] = ["1" as LeaseId, { do: "call", connection: 1, token: null, hasLeader: false } as const];
  const heapAfter = async (seconds: number): Promise<number> => {
    for (const end = second + seconds; second < end; second += 1) {
      log({ do: "send", connection: 1, call: 2, bytes: bytesOf("Lease/LeaseKeepAlive", { id }) });
      await session.turn();
      renewed = run.delta().parts?.etcd?.tables?.leases?.changed[0]?.renewals ?? renewed;
    }
    (runInNewContext("gc") as () => void)();
    return (process.memoryUsage().heapUsed + process.memoryUsage().arrayBuffers) / 1e6;
  };
  log({ do: "open", connection: 1, to: "n1" as ProcessId, name: "bench" });
  await heapAfter(5);
  log({ ...call, call: 1, method: "Lease/LeaseGrant", bytes: bytesOf("Lease/LeaseGrant", { id, ttl: 5 }) });
  log({ ...call, call: 2, method: "Lease/LeaseKeepAlive", bytes: null });
  const [before, after] = [await heapAfter(600), await heapAfter(3_600)];
  return { value: after - before, note: `growth in an hour, from ${before.toFixed(0)} MB; ${renewed} renewals` };
}
