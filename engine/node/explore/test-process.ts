/** Runs the user's command once, with its output captured and a time limit, and ends every process that it started. */
import { once } from "node:events";
import { performance } from "node:perf_hooks";
import { clearTimeout, setTimeout } from "node:timers";
import { spawn } from "cross-spawn";
import { exitOf } from "../child.ts";
import { withoutEndpointConflict } from "../etcdctl-env.ts";
import type { ProcessTree } from "../process-tree.ts";
import type { Output } from "./output.ts";

/** A process that escaped from the tree may keep the command's output open. */
const DRAIN_MS = 500;

export interface TestOptions {
  readonly env: Readonly<Record<string, string>>;
  readonly tree: ProcessTree;
  /** In seconds. */
  readonly limit: number;
  readonly signal: AbortSignal;
  readonly output: Output;
  /** Called before any process is killed, and possibly again. */
  readonly onEnd: () => void;
}

export interface TestResult {
  /** Null if the command was killed at its time limit or by the signal. */
  readonly exitCode: number | null;
  readonly seconds: number;
  readonly limit: number;
  readonly output: Output;
  /** Something other than Lockstep ended a process while it was paused. */
  readonly hasPausedDied: boolean;
}

export async function runTest(
  command: readonly string[],
  { env, tree, limit, signal, output, onEnd }: TestOptions,
): Promise<TestResult> {
  const [program = "", ...args] = command;
  const childEnv = withoutEndpointConflict(command, { ...process.env, ...env, ...tree.env });
  const startedMs = performance.now();
  // If the command were in the shell's job, the kernel would send SIGHUP to a paused worker when that shell exits.
  const detached = process.platform !== "win32";
  const child = spawn(program, args, { stdio: ["ignore", "pipe", "pipe"], env: childEnv.env, detached });
  tree.adopt(child);
  const streams = [child.stdout, child.stderr].filter((stream) => stream !== null);
  for (const stream of streams) stream.setEncoding("utf8").on("data", output.add);

  let wasKilled = false;
  const killAll = (): void => {
    wasKilled = true;
    onEnd();
    tree.killAll();
    child.kill("SIGKILL");
  };
  const timer = setTimeout(killAll, limit * 1_000);
  signal.addEventListener("abort", killAll);
  // An uncaught exception skips the rest of this function.
  process.on("exit", killAll);
  if (signal.aborted) killAll();

  const code = await exitOf(child, program, output.add);
  const seconds = (performance.now() - startedMs) / 1_000;
  const result = { exitCode: wasKilled ? null : code, seconds, limit, hasPausedDied: tree.hasPausedDied };
  clearTimeout(timer);
  killAll();
  signal.removeEventListener("abort", killAll);
  process.off("exit", killAll);

  const drained = { signal: AbortSignal.timeout(DRAIN_MS) };
  await Promise.allSettled(streams.filter(({ closed }) => !closed).map((stream) => once(stream, "close", drained)));
  for (const stream of streams) stream.destroy();
  await childEnv.remove();
  return { ...result, output };
}
