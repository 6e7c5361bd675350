/** Messages between `WorkerHost` and a process's worker. A response carries the `call` number of its request. */
import type { RngState } from "../base/rng.ts";
import type { StepResult } from "../bus/host.ts";
import type { ProcessInput, ProcessSpec, Stamp } from "../bus/process.ts";

export type ToThread =
  | { readonly type: "start"; readonly spec: ProcessSpec; readonly rng: RngState }
  | { readonly type: "restore"; readonly spec: ProcessSpec; readonly checkpoint: unknown }
  | { readonly type: "step"; readonly call: number; readonly inputs: readonly ProcessInput[]; readonly stamp: Stamp }
  | { readonly type: "checkpoint"; readonly call: number }
  /** A readiness check. */
  | { readonly type: "hello"; readonly call: number };

export type FromThread =
  | { readonly type: "stepped"; readonly call: number; readonly result: StepResult }
  | { readonly type: "checkpoint"; readonly call: number; readonly checkpoint: unknown }
  | { readonly type: "hello"; readonly call: number }
  /** The call threw in the worker. This is treated as a panic. */
  | { readonly type: "failed"; readonly call: number; readonly message: string; readonly stack: string };
