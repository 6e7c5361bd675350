/**
 * Hosts hold the running processes, pass inputs to them and return their effects.
 *
 * A `SyncHost` runs them in the calling thread, and their effects apply immediately. An `AsyncHost` may run them
 * anywhere, such as in Web Workers, and returns their effects as data.
 */
import { present } from "../base/assert.ts";
import { type Rng, rngFromState, type RngState } from "../base/rng.ts";
import type { ProcessId } from "./command.ts";
import {
  EffectList,
  type Out,
  type Process,
  type ProcessEffect,
  type ProcessFactory,
  type ProcessInput,
  type ProcessSpec,
  type Stamp,
} from "./process.ts";

export interface StepResult {
  /** The effects of each input. Those of the flush are added to the last input's. Shorter after an error. */
  readonly effects: readonly (readonly ProcessEffect[])[];
  /** The exception that the process threw, if any. The process then panics. */
  readonly error: { readonly message: string; readonly stack: string } | null;
}

export interface SyncHost {
  start(spec: ProcessSpec, rng: Rng, out: Out): void;
  /** Discards the process and its memory immediately. */
  stop(id: ProcessId): void;
  get(id: ProcessId): Process;
}

export interface AsyncHost {
  start(spec: ProcessSpec, rng: RngState): void;
  stop(id: ProcessId): void;
  step(id: ProcessId, inputs: readonly ProcessInput[], stamp: Stamp): StepResult | Promise<StepResult>;
  checkpoint(id: ProcessId): unknown;
  /** Starts the process from a checkpoint. */
  restore(spec: ProcessSpec, checkpoint: unknown): void;
}

/** Runs processes in the calling thread. */
export class InlineHost implements SyncHost {
  readonly #build: ProcessFactory;
  readonly #processes = new Map<ProcessId, Process>();

  constructor(build: ProcessFactory) {
    this.#build = build;
  }

  start(spec: ProcessSpec, rng: Rng, out: Out): void {
    this.#processes.set(spec.id, this.#build(spec, { id: spec.id, rng, out }));
  }

  restore(spec: ProcessSpec, checkpoint: unknown, out: Out): void {
    const process = this.#build(spec, { id: spec.id, rng: rngFromState(NO_RNG), out });
    process.restore(checkpoint);
    this.#processes.set(spec.id, process);
  }

  stop(id: ProcessId): void {
    this.#processes.delete(id);
  }

  get(id: ProcessId): Process {
    return present(this.#processes.get(id), `process ${id} at its host`);
  }
}

/** Wraps a process and collects its effects as data, for use by an `AsyncHost`. */
export class RecordedProcess {
  readonly #list: EffectList;
  readonly #process: Process;

  constructor(build: ProcessFactory, spec: ProcessSpec, rng: RngState) {
    this.#list = new EffectList();
    this.#process = build(spec, { id: spec.id, rng: rngFromState(rng), out: this.#list });
  }

  step(inputs: readonly ProcessInput[], stamp: Stamp): StepResult {
    const effects: ProcessEffect[][] = [];
    try {
      for (const [i, input] of inputs.entries()) {
        effects.push(this.#list.effects);
        this.#process.step(input, stamp);
        if (i < inputs.length - 1) this.#list.take();
      }
      this.#process.flush(stamp);
      return { effects, error: null };
    } catch (error) {
      return { effects, error: describeError(error) };
    } finally {
      this.#list.take();
    }
  }

  checkpoint(): unknown {
    return this.#process.checkpoint();
  }

  restore(checkpoint: unknown): void {
    this.#process.restore(checkpoint);
  }
}

/** A placeholder RNG state for a restored process. The checkpoint overwrites it. */
export const NO_RNG: RngState = [1, 2, 3, 4];

/** Converts a thrown value to text. `stack` differs between browsers, so it is displayed but never hashed. */
export function describeError(error: unknown): { readonly message: string; readonly stack: string } {
  if (error instanceof Error) return { message: `${error.name}: ${error.message}`, stack: error.stack ?? "" };
  return { message: String(error), stack: "" };
}
