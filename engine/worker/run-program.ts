/**
 * What every worker does. Its name tells which part it plays: the coordinator, or the thread of a process.
 *
 * The coordinator starts the other threads itself, from the very text that it runs: the page puts that text in front
 * of it as a string (`start.ts`). So the program is sent over the network once, and a worker inside a worker
 * can be made from file:// and in a sandboxed frame, where only a blob of the worker's own will do.
 */
import { expose } from "comlink";
import type { SystemRegistry } from "../scenario/registry.ts";
import { createCoordinator } from "./coordinator.ts";
import { runProcessThread } from "./process-thread.ts";
import type { Importer } from "./protocol.ts";

declare const self: DedicatedWorkerGlobalScope & { readonly lockstepProgram?: string };

export function runProgram(registry: SystemRegistry, importer?: Importer, create = createCoordinator): void {
  if (self.name === "process") return runProcessThread(self, registry.build);
  const program = self.lockstepProgram;
  const url = program === undefined ? null : URL.createObjectURL(new Blob([program], { type: "text/javascript" }));
  expose({ ...create(registry, url === null ? null : () => new Worker(url, { name: "process" })), ...importer });
}
