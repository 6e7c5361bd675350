/**
 * Runs each member in its own Web Worker. Stopping a member terminates the worker, so its memory is really lost.
 * Clients stay in this thread.
 *
 * A dead worker never responds, so the host tracks pending calls itself. Processes that time out are reported by
 * `takeHung`, and the run then stops them.
 */
import { present } from "../base/assert.ts";
import type { RngState } from "../base/rng.ts";
import type { RemoteHost } from "../run/run.ts";
import type { ProcessId } from "../bus/command.ts";
import { NO_RNG, RecordedProcess, type StepResult } from "../bus/host.ts";
import type { ProcessFactory, ProcessInput, ProcessSpec, Stamp } from "../bus/process.ts";
import { ListReceiver, withWholeLists } from "./lists.ts";
import type { FromThread, ToThread } from "./thread.ts";

/** The watchdog interval. All calls share one timer, because a timer per call would cost more than the call. */
const WATCH_EVERY_MS = 1_000;
/**
 * Watchdog ticks before a worker counts as hung. A batch takes about a millisecond, but a busy machine may need seconds
 * and must not kill a member.
 */
const TIMEOUT_TICKS = 60;
/** Delay before starting workers. Each parses the whole bundle, which would slow the first frames. */
const STARTUP_DELAY_MS = 500;

interface Call {
  readonly resolve: (answer: FromThread | null) => void;
  ticksLeft: number;
}

/** A worker and its pending calls. */
class Thread {
  readonly #worker: Worker;
  readonly #calls = new Map<number, Call>();
  #next = 1;
  /** The append-only lists received in earlier checkpoints. */
  lists = new ListReceiver();
  /** An error outside any call: the worker failed to load, or threw while handling a one-way message. */
  #broken: string | null = null;

  constructor(make: () => Worker) {
    this.#worker = make();
    this.#worker.onmessage = ({ data }: MessageEvent<FromThread>) => this.#settle(data.call, data);
    this.#worker.onerror = (event) => {
      event.preventDefault();
      this.#broken = event.message || "the worker could not be started";
      for (const call of this.#calls.keys()) this.#settle(call, this.#failure(call));
    };
  }

  post(message: ToThread): void {
    this.#worker.postMessage(message);
  }

  /** Resolves to null if there is no response within the given number of watchdog ticks. */
  request(message: (call: number) => ToThread, timeoutTicks: number): Promise<FromThread | null> {
    const call = this.#next;
    this.#next += 1;
    if (this.#broken !== null) return Promise.resolve(this.#failure(call));
    return new Promise((resolve) => {
      this.#calls.set(call, { resolve, ticksLeft: timeoutTicks });
      this.#worker.postMessage(message(call));
    });
  }

  checkTimeouts(): void {
    for (const [id, call] of this.#calls) {
      call.ticksLeft -= 1;
      if (call.ticksLeft <= 0) this.#settle(id, null);
    }
  }

  terminate(): void {
    this.#worker.terminate();
    for (const call of this.#calls.keys())
      this.#settle(call, { type: "failed", call, message: "terminated", stack: "" });
  }

  #settle(call: number, answer: FromThread | null): void {
    const waiting = this.#calls.get(call);
    if (waiting === undefined) return;
    this.#calls.delete(call);
    waiting.resolve(answer);
  }

  #failure(call: number): FromThread {
    return { type: "failed", call, message: this.#broken ?? "", stack: "" };
  }
}

export class WorkerHost implements RemoteHost {
  readonly #makeWorker: () => Worker;
  /** Builds the client processes, which run in this thread. */
  readonly #build: ProcessFactory;
  readonly #threads = new Map<ProcessId, Thread>();
  readonly #inlineHost = new Map<ProcessId, RecordedProcess>();
  /** Idle workers. */
  #spare: Thread[] = [];
  #hung: ProcessId[] = [];
  #ended = false;
  readonly #watch: ReturnType<typeof setInterval>;

  constructor(make: () => Worker, build: ProcessFactory) {
    this.#makeWorker = make;
    this.#build = build;
    this.#watch = setInterval(() => {
      for (const thread of this.#threads.values()) thread.checkTimeouts();
      for (const thread of this.#spare) thread.checkTimeouts();
    }, WATCH_EVERY_MS);
  }

  /**
   * Starts `count` workers after a short delay. Resolves to false if workers are unavailable. There is no timeout,
   * because nothing blocks on the result.
   */
  async warm(count: number): Promise<boolean> {
    await new Promise((resolve) => void setTimeout(resolve, STARTUP_DELAY_MS));
    if (this.#ended) return false;
    try {
      while (this.#spare.length < count) this.#spare.push(new Thread(this.#makeWorker));
    } catch {
      return false; // the browser refuses to make one
    }
    const hello = (call: number): ToThread => ({ type: "hello", call });
    const answers = await Promise.all(this.#spare.map((thread) => thread.request(hello, Number.POSITIVE_INFINITY)));
    return answers.every((answer) => answer?.type === "hello");
  }

  start(spec: ProcessSpec, rng: RngState): void {
    if (spec.kind === "client") this.#inlineHost.set(spec.id, new RecordedProcess(this.#build, spec, rng));
    else this.#newThread(spec.id).post({ type: "start", spec, rng });
  }

  restore(spec: ProcessSpec, checkpoint: unknown): void {
    if (spec.kind === "client") {
      const process = new RecordedProcess(this.#build, spec, NO_RNG);
      process.restore(checkpoint);
      this.#inlineHost.set(spec.id, process);
    } else {
      this.#newThread(spec.id).post({ type: "restore", spec, checkpoint: withWholeLists(checkpoint) });
    }
  }

  stop(id: ProcessId): void {
    this.#inlineHost.delete(id);
    this.#threads.get(id)?.terminate();
    this.#threads.delete(id);
  }

  step(id: ProcessId, inputs: readonly ProcessInput[], stamp: Stamp): StepResult | Promise<StepResult> {
    const here = this.#inlineHost.get(id);
    return here === undefined ? this.#stepInWorker(id, inputs, stamp) : here.step(inputs, stamp);
  }

  async #stepInWorker(id: ProcessId, inputs: readonly ProcessInput[], stamp: Stamp): Promise<StepResult> {
    const thread = present(this.#threads.get(id), `the thread of ${id}`);
    const answer = await thread.request((call) => ({ type: "step", call, inputs, stamp }), TIMEOUT_TICKS);
    if (answer?.type === "stepped") return answer.result;
    if (answer?.type === "failed") return { effects: [], error: { message: answer.message, stack: answer.stack } };
    this.#hung.push(id);
    return { effects: [], error: null };
  }

  async checkpoint(id: ProcessId): Promise<unknown> {
    const here = this.#inlineHost.get(id);
    if (here !== undefined) return here.checkpoint();
    const thread = present(this.#threads.get(id), `the thread of ${id}`);
    const answer = await thread.request((call) => ({ type: "checkpoint", call }), TIMEOUT_TICKS);
    if (answer?.type === "checkpoint") return thread.lists.decode(answer.checkpoint);
    throw new Error(`${id} failed to return a checkpoint: ${answer?.type === "failed" ? answer.message : "no answer"}`);
  }

  takeHung(): readonly ProcessId[] {
    if (this.#hung.length === 0) return this.#hung;
    const hung = this.#hung;
    this.#hung = [];
    return hung;
  }

  /** Forgets all processes and keeps their workers for reuse. */
  clear(): void {
    this.#spare.push(...this.#threads.values());
    this.#threads.clear();
    this.#inlineHost.clear();
  }

  /** Terminates all workers. The host cannot be used again. */
  end(): void {
    this.#ended = true;
    clearInterval(this.#watch);
    this.clear();
    for (const thread of this.#spare) thread.terminate();
    this.#spare = [];
  }

  #newThread(id: ProcessId): Thread {
    const thread = this.#spare.pop() ?? new Thread(this.#makeWorker);
    thread.lists = new ListReceiver();
    this.#threads.set(id, thread);
    return thread;
  }
}
