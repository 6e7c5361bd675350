import { type Command, type ProcessId, SPARE_TERMINALS } from "../../../engine/index.ts";
import type { Mirror } from "../../shared/view/mirror.ts";

/**
 * Commands for any terminal that is free. The view may not show yet that one is busy, so they go to the first terminal
 * that is not stopped, and the engine passes them on. That also keeps them in order.
 */
export function submission({ clients }: Mirror, first: ProcessId, text: string): Command {
  const isRunning = (id: ProcessId): boolean => (clients.get(id)?.liveness ?? "running") === "running";
  return {
    type: "console",
    client: [first, ...SPARE_TERMINALS].find(isRunning) ?? first,
    input: { do: "submit", text },
  };
}
