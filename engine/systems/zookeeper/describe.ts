/** Describes ZooKeeper's client messages for display. */
import type { ToClient, ToServer } from "./core/api.ts";
import { type Described, plain } from "../contract/describe.ts";
import type { CallInfo } from "../contract/system.ts";

type ZkMessage = ToServer | ToClient;

export function describeZooKeeper(data: unknown): Described {
  return plain("request", 0, { value: callIn(data).name });
}

export function callIn(data: unknown): CallInfo {
  const message = data as ZkMessage;
  return {
    name: message.type === "request" ? message.call.call : message.type,
    number: "xid" in message ? message.xid : null,
  };
}
