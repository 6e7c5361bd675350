/** One run of the command on a fresh cluster, with one fault or none. */
import type { Call, Report } from "../../../bin/etcd.mjs";
import type { CallSelector } from "../../gateway/faults/call-trigger.ts";
import { readFaults } from "../../gateway/faults/file.ts";
import { gatewaySpec } from "../../gateway/spec.ts";
import type { RunToShare } from "../../scenario/run-file.ts";
import { HeadlessCluster } from "../cluster.ts";
import { checkOptions } from "../options.ts";
import { ProcessTree } from "../process-tree.ts";
import { CallList, isSelected } from "./calls.ts";
import type { Settings } from "./settings.ts";
import { runTest, type TestResult } from "./test-process.ts";

/** The number of clients whose last call is kept. */
const LAST_CALLS_MAX = 32;

export interface TrialRequest {
  readonly fault: { readonly line: string; readonly selector: CallSelector } | null;
  /** In seconds. */
  readonly limit: number;
}

export interface Trial extends TestResult {
  readonly calls: CallList;
  /** The call that triggered the fault, and the same call if its client made it again. */
  readonly faultedCalls: readonly Call[];
  /** Each client's last call, apart from lease renewals. */
  readonly lastCalls: readonly Call[];
  readonly report: Pick<Report, "clients" | "injected" | "events" | "lag" | "violation">;
  readonly record: RunToShare;
}

export async function runTrial(
  settings: Pick<Settings, "command" | "cluster">,
  { fault, limit }: TrialRequest,
  signal: AbortSignal,
): Promise<Trial> {
  const [calls, lastCalls] = [new CallList(), new Map<string, Call>()];
  const faultedCalls: Call[] = [];
  let matches = 0;
  const onCall = (call: Call): void => {
    calls.add(call);
    if (call.method !== "LeaseKeepAlive" && (lastCalls.size < LAST_CALLS_MAX || lastCalls.has(call.client)))
      lastCalls.set(call.client, call);
    const [first, repeat] = faultedCalls;
    if (first === undefined) {
      if (fault !== null && isSelected(fault.selector, call)) matches += 1;
      if (matches === fault?.selector.nth) faultedCalls.push(call);
    } else if (
      repeat === undefined &&
      (["client", "method", "key"] as const).every((part) => first[part] === call[part])
    )
      faultedCalls.push(call);
  };

  const options = checkOptions({ ...settings.cluster, onCall });
  const faults = readFaults(fault?.line ?? "", gatewaySpec(options.seed, options.ports).config);
  const tree = ProcessTree.forCommand();
  const cluster = await HeadlessCluster.start(options, faults, tree);
  try {
    const result = await runTest(settings.command, { env: cluster.env, tree, limit, signal });
    const report = await cluster.stop();
    return { ...result, calls, faultedCalls, lastCalls: [...lastCalls.values()], report, record: cluster.record };
  } catch (error) {
    await cluster.stop();
    throw error;
  } finally {
    tree.close();
  }
}
