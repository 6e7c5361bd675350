import type { ConnectionUse } from "../../contract/stack/connections.ts";
import type { ClientFrame, ServerFrame } from "../core/api/methods.ts";

/** Reads a gRPC frame for the tracker of connections. */
export function connectionUseIn(data: unknown): ConnectionUse | null {
  const frame = data as ClientFrame | ServerFrame;
  switch (frame.type) {
    case "call":
    case "send":
      return { is: "request" };
    case "open":
      return { is: "open", call: frame.call };
    case "cancel":
    case "end":
    case "error":
      return { is: "end", call: frame.call };
    default:
      return null;
  }
}
