/** Describes a lock lab's messages for display: the backing system's protocol, and requests to the shared resource. */
import { type DescribeData, plain } from "../systems/contract/describe.ts";
import type { CallInfo, LockSystem } from "../systems/contract/system.ts";
import type { ResourceRequest, WriteAnswer } from "./resource.ts";

type ResourceMessage = ResourceRequest | WriteAnswer;

/** @param others describes the messages of the lab's backing system */
export function describeLab(others: DescribeData): DescribeData {
  return (data) => {
    const message = data as ResourceMessage;
    if (message.type === "resource-write" || message.type === "resource-read") {
      const verb = message.type === "resource-read" ? "read" : "write";
      return plain("request", 0, { value: message.token === null ? verb : `${verb}, token ${message.token}` });
    }
    if (message.type === "resource-answer")
      return plain("response", 0, { value: message.taken ? (message.value ?? "accepted") : "refused" });
    return others(data);
  };
}

/** The name and number of a call, which story steps use to select a message. */
export function callIn(system: LockSystem, data: unknown): CallInfo {
  const { type, n } = data as ResourceMessage;
  return ["resource-write", "resource-read", "resource-answer"].includes(type)
    ? { name: type, number: n }
    : system.callIn(data);
}
