/**
 * The entry point of every worker. The worker's name selects its role: coordinator or simulated process.
 *
 * The coordinator starts the process workers from its own source, which is the page's first message (`start.ts`). The
 * bundle is therefore downloaded once, and nested workers also work from file:// and in sandboxed frames, which allow
 * only a blob URL that the worker created itself.
 */
import { expose } from "comlink";
import type { SystemRegistry } from "../run/registry.ts";
import type { ChartApi } from "./chart-api.ts";
import { createCoordinator } from "./coordinator.ts";
import { runProcessThread } from "./process-thread.ts";
import type { ExtendedApi } from "./protocol.ts";

declare const self: DedicatedWorkerGlobalScope;

export function runProgram(
  registry: SystemRegistry,
  api: Partial<ChartApi & ExtendedApi>,
  create = createCoordinator,
): void {
  if (self.name === "process") return runProcessThread(self, registry.build);
  const start = ({ data: source }: MessageEvent<Blob>): void => {
    const url = URL.createObjectURL(source);
    expose({ ...create(registry, () => new Worker(url, { name: "process" })), ...api });
  };
  self.addEventListener("message", start, { once: true });
}
