/** Benchmarks the gateway over real connections, with and without its page, and a single real etcd for comparison. */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { GatewaySession } from "../../gateway/session.ts";
import { gatewaySpec } from "../../gateway/spec.ts";
import { Run } from "../../scenario/run.ts";
import { ALL_SYSTEMS } from "../../scenario/systems.ts";
import type { ProcessId } from "../../sim/command.ts";
import type { OutsideInput } from "../../sim/commands/outside.ts";
import type { LeaseId } from "../../systems/etcd/core/api/ids.ts";
import { NEWEST } from "../../systems/etcd/core/releases.ts";
import { findEtcd } from "../conformance/etcd/installed.ts";
import { RealEtcd } from "../conformance/etcd/real-server.ts";
import { bytesOf, TestGrpcClient } from "../gateway/client.ts";
import { launch, WITH_PAGE } from "../gateway/launch.ts";
import { type Benchmark, type Measurement, median, stopwatch } from "./benchmark.ts";
import { withBrowser } from "./browser.ts";

const CONNECTIONS = 16;
const [WARM_MS, MEASURED_MS] = [3_000, 8_000];

interface Load {
  readonly perSecond: number;
  readonly medianMs: number;
}

export function gatewayBenchmarks(): readonly Benchmark[] {
  const [node, page, real] = [once(inNode), once(inPage), once(onRealEtcd)];
  const beside = (ours: () => Promise<Load>, metric: keyof Load) => async (): Promise<Measurement> => {
    const [value, theirs] = [(await ours())[metric], (await real())?.[metric]];
    return {
      value,
      note:
        theirs === undefined
          ? "no real etcd is here"
          : `${(value / theirs).toFixed(2)} times real etcd's ${theirs.toFixed(1)}`,
    };
  };
  return [
    { name: "gateway-puts", unit: "/s", budget: 500, better: "higher", measure: beside(node, "perSecond") },
    { name: "gateway-put", unit: "ms", budget: 20, better: "lower", measure: beside(node, "medianMs") },
    { name: "gateway-page-puts", unit: "/s", budget: 200, better: "higher", measure: beside(page, "perSecond") },
    { name: "gateway-page-put", unit: "ms", budget: 60, better: "lower", measure: beside(page, "medianMs") },
    { name: "gateway-memory", unit: "MB", budget: 5, better: "lower", measure: hourOfRenewals },
  ];
}

function once<T>(measure: () => Promise<T>): () => Promise<T> {
  let measured: Promise<T> | undefined;
  return () => (measured ??= measure());
}

/** Each connection puts 100-byte values sequentially. */
async function load(endpoints: readonly string[]): Promise<Load> {
  const took: number[] = [];
  const elapsed = stopwatch();
  const puts = async (i: number): Promise<void> => {
    const client = new TestGrpcClient(endpoints[i % endpoints.length] ?? "");
    for (let from = 0; from < WARM_MS + MEASURED_MS; from = elapsed()) {
      await client.call("KV/Put", { key: `key-${i}`, value: "x".repeat(100) });
      if (from > WARM_MS) took.push(elapsed() - from);
    }
    client.session.destroy();
  };
  await Promise.all(Array.from({ length: CONNECTIONS }, (_, i) => puts(i)));
  return { perSecond: (1_000 * took.length) / MEASURED_MS, medianMs: median(took) };
}

async function inNode(): Promise<Load> {
  const { child, endpoints } = await launch(["etcd"]);
  return await load(endpoints).finally(() => child.kill("SIGKILL"));
}

async function inPage(): Promise<Load> {
  const { child, endpoints, address } = await launch(WITH_PAGE);
  return await withBrowser(async (browser) => {
    const page = await browser.newPage({ viewport: { width: 1_280, height: 800 }, locale: "en-US" });
    await page.goto(address);
    await page.getByRole("button", { name: /^n\d: leader/ }).waitFor();
    return await load(endpoints);
  }).finally(() => child.kill());
}

async function onRealEtcd(): Promise<Load | null> {
  const installed = findEtcd(NEWEST);
  if (installed === null) return null;
  const etcd = await RealEtcd.start(installed);
  try {
    return await load([new URL(etcd.url).host]);
  } finally {
    await etcd.destroy();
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
