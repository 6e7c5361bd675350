/**
 * Delivers each signal to the command once. A terminal sends Ctrl+C to the whole process group, which includes the
 * command, whereas `kill` reaches only this process. Node does not report who sent a signal, so a witness process runs
 * in the same group: if the witness is still alive, the command has not received the signal either. A detached
 * command is outside that group, so its own group is sent every signal.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { performance } from "node:perf_hooks";

export const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/**
 * A signal that repeats within this time is a duplicate: npx and `timeout` forward signals that the process group has
 * already received.
 */
const ECHO_MS = 500;

export class SignalRelay {
  readonly #child: ChildProcess;
  readonly #isDetached: boolean;
  readonly #onRepeat: () => void;
  #witness = startWitness();
  #lastMs: number | null = null;

  /** @param onRepeat called for the second signal and each later one */
  constructor(child: ChildProcess, isDetached: boolean, onRepeat: () => void) {
    this.#child = child;
    this.#isDetached = isDetached;
    this.#onRepeat = onRepeat;
    // The handlers stay until this process exits, so that no signal interrupts writing the run file.
    for (const signal of SIGNALS) process.on(signal, () => void this.#relay(signal));
    if (!isDetached) return;
    // Ctrl+\ would otherwise end only this process, and leave the command running.
    process.once("SIGQUIT", () => {
      this.#signalGroup("SIGQUIT");
      process.kill(process.pid, "SIGQUIT");
    });
  }

  close(): void {
    this.#witness.close();
  }

  #signalGroup(signal: NodeJS.Signals): void {
    const { pid, exitCode, signalCode } = this.#child;
    if (pid === undefined || exitCode !== null || signalCode !== null) return;
    try {
      process.kill(-pid, signal);
    } catch {
      // The command has just exited, and Node has not reported it yet.
    }
  }

  async #relay(signal: NodeJS.Signals): Promise<void> {
    const [before, now] = [this.#lastMs, performance.now()];
    const witness = this.#witness;
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return;
    this.#witness = startWitness();
    const isEcho = before !== null && now - before < ECHO_MS;
    if (!isEcho) this.#lastMs = now;
    const groupMissedIt = await witness.isAlive();
    witness.close();
    if (isEcho) return;
    if (this.#isDetached) this.#signalGroup(signal);
    else if (groupMissedIt) this.#child.kill(signal);
    if (before !== null) this.#onRepeat();
  }
}

function startWitness(): { isAlive(): Promise<boolean>; close(): void } {
  // A Windows console sends Ctrl+C to all of its processes, and `kill` there would end the command abruptly.
  if (process.platform === "win32") return { isAlive: async () => false, close: () => undefined };
  const cat = spawn("cat", [], { stdio: ["pipe", "pipe", "ignore"] });
  const answer = new Promise<boolean>((resolve) => {
    cat.stdout.once("data", () => resolve(true));
    cat.once("exit", () => resolve(false));
    // Without `cat`, assume that only a terminal signals the group.
    cat.once("error", () => resolve(!process.stdin.isTTY));
  });
  cat.stdin.on("error", () => undefined);
  return {
    isAlive() {
      cat.stdin.write("\n");
      return answer;
    },
    close: () => void cat.stdin.end(),
  };
}
