/** Runs the user's command, and returns the exit code that a shell would. */
import type { ChildProcess } from "node:child_process";
import { constants } from "node:os";
import { clearTimeout, setTimeout } from "node:timers";
import { spawn } from "cross-spawn";
import { withoutEndpointConflict } from "./etcdctl-env.ts";
import type { ProcessTree } from "./process-tree.ts";
import { SignalRelay, SIGNALS } from "./signals.ts";

/** How long the command may take to exit after a second signal. */
const GRACE_MS = 3_000;
/** The exit code of the `timeout` command. */
const TIMED_OUT = 124;

export interface ChildOptions {
  readonly env: Readonly<Record<string, string>>;
  /** Sends the command's standard output to standard error. */
  readonly keepsStdoutFree: boolean;
  /** Adopts the command, so that faults may signal it and its descendants. */
  readonly tree: ProcessTree;
  /** Whether a fault may pause the command or one of its descendants. */
  readonly mayBePaused: boolean;
  readonly log: (line: string) => void;
  /** In seconds. Null for no limit. */
  readonly timeout: number | null;
}

/** Without a command, this waits for a signal. */
export async function runChild(
  command: readonly string[],
  { env, keepsStdoutFree, tree, mayBePaused, log, timeout }: ChildOptions,
): Promise<number> {
  const [program, ...args] = command;
  if (program === undefined)
    return await new Promise((resolve) => SIGNALS.forEach((signal) => process.on(signal, () => resolve(0))));
  const childEnv = withoutEndpointConflict(command, { ...process.env, ...env, ...tree.env });
  // When a shell exits, the kernel sends SIGHUP to each of its jobs that has a stopped process. A session of its own
  // protects the command from that, but costs it the controlling terminal, so other commands stay in the shell's job.
  const detached = mayBePaused && process.platform !== "win32";
  const child = spawn(program, args, {
    stdio: ["inherit", keepsStdoutFree ? 2 : "inherit", "inherit"],
    env: childEnv.env,
    detached,
  });
  tree.adopt(child);
  // No fault may pause the command while it handles a signal.
  for (const signal of SIGNALS) process.on(signal, tree.close);
  const relay = new SignalRelay(child, detached, () => {
    log(`${program} will be killed if it has not exited in ${GRACE_MS / 1_000} s`);
    setTimeout(() => child.kill("SIGKILL"), GRACE_MS);
  });
  let hasTimedOut = false;
  const onTimeout = (): void => {
    log(`${program} did not finish within ${timeout} s`);
    hasTimedOut = true;
    tree.killAll();
    child.kill("SIGKILL");
  };
  const timer = timeout === null ? undefined : setTimeout(onTimeout, timeout * 1_000);
  const exitCode = await exitOf(child, program, log);
  clearTimeout(timer);
  relay.close();
  await childEnv.remove();
  return hasTimedOut ? TIMED_OUT : exitCode;
}

export function exitOf(child: ChildProcess, program: string, log: (line: string) => void): Promise<number> {
  return new Promise<number>((resolve) => {
    child.on("exit", (code, signal) => resolve(code ?? 128 + constants.signals[signal ?? "SIGKILL"]));
    child.on("error", ({ code, message }: NodeJS.ErrnoException) => {
      log(code === "ENOENT" ? `${program}: command not found` : message);
      resolve(code === "ENOENT" ? 127 : 126);
    });
  });
}
