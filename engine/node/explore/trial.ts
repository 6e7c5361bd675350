/** One run of the command on a fresh cluster, with one fault or none. */
import { clearInterval, setInterval } from "node:timers";
import type { Call, Report } from "../../../bin/etcd.mjs";
import type { Micros } from "../../base/units.ts";
import type { CallSelector } from "../../gateway/faults/call-trigger.ts";
import { readFaults } from "../../gateway/faults/file.ts";
import { clientSecretsOf } from "../../mask/clients.ts";
import type { GatewayInput } from "../../gateway/protocol.ts";
import { gatewaySpec } from "../../gateway/spec.ts";
import type { RunToShare } from "../../run/run-file.ts";
import { HeadlessCluster } from "../cluster.ts";
import { checkOptions } from "../options.ts";
import { ProcessTree } from "../process-tree.ts";
import type { Secrets } from "../secrets.ts";
import { CallList, isSelected } from "./evidence/calls.ts";
import type { Settings } from "./settings.ts";
import { Output } from "./output.ts";
import { runTest, type TestResult } from "./test-process.ts";

const PROGRESS_MS = 1_000;

export interface TrialRequest {
  readonly fault: { readonly line: string; readonly selector: CallSelector } | null;
  /** In seconds. */
  readonly limit: number;
  /** Called every second while the command runs. */
  readonly onProgress?: (progress: TrialProgress) => void;
}

export interface TrialProgress {
  readonly clients: readonly string[];
  readonly calls: number;
  readonly lastLine: string | undefined;
}

export interface Trial extends TestResult {
  readonly calls: CallList;
  /** The call that triggered the fault. */
  readonly faulted: Call | undefined;
  /** The run up to when the command ended, before the processes that it left behind were killed. */
  readonly observed: RunToShare;
  readonly report: Pick<Report, "clients" | "injected" | "events" | "lag" | "violation">;
  readonly record: RunToShare;
}

/** @param secrets those of the search so far. This run adds its own, except with `--no-mask`. */
export async function runTrial(
  settings: Pick<Settings, "command" | "cluster" | "flags">,
  { fault, limit, onProgress }: TrialRequest,
  signal: AbortSignal,
  secrets: Secrets,
): Promise<Trial> {
  const [calls, output] = [new CallList(), new Output(secrets)];
  let [faulted, matches]: [Call | undefined, number] = [undefined, 0];
  const onCall = (call: Call): void => {
    calls.add(call);
    if (fault !== null && isSelected(fault.selector, call) && (matches += 1) === fault.selector.nth) faulted = call;
  };
  const onInputs = (inputs: readonly GatewayInput[]): void => {
    if (settings.flags.mask !== false)
      secrets.add(clientSecretsOf(inputs.map((command) => ({ n: 0, at: 0 as Micros, command }))));
  };

  const options = checkOptions({ ...settings.cluster, onCall });
  const faults = readFaults(fault?.line ?? "", gatewaySpec(options.seed, options.ports).config);
  const tree = ProcessTree.forCommand();
  const cluster = await HeadlessCluster.start({ ...options, onInputs }, faults, tree);
  const showProgress = (): void =>
    onProgress?.({ clients: cluster.clients, calls: calls.total, lastLine: output.lastLine });
  const timer = setInterval(showProgress, PROGRESS_MS);
  let observed: RunToShare | undefined;
  try {
    const onEnd = (): void => void (observed ??= cluster.record);
    const result = await runTest(settings.command, { env: cluster.env, tree, limit, signal, output, onEnd });
    const [report, { record }] = [await cluster.stop(), cluster];
    return { ...result, calls, faulted, report, record, observed: observed ?? record };
  } catch (error) {
    await cluster.stop();
    throw error;
  } finally {
    clearInterval(timer);
    tree.close();
  }
}
