/** Describes a lock lab's messages for display: the backing system's protocol, and writes to the shared resource. */
import { type DescribeData, plain } from "../systems/contract/describe.ts";
import type { CallNamed, LockSystem } from "../systems/contract/system.ts";
import type { WriteAnswer, WriteRequest } from "./resource.ts";

type ResourceSaid = WriteRequest | WriteAnswer;

/** @param others describes the messages of the lab's backing system */
export function describeLab(others: DescribeData): DescribeData {
  return (data) => {
    const said = data as ResourceSaid;
    if (said.type === "resource-write")
      return plain("request", 0, { value: said.token === null ? said.value : `${said.value} #${said.token}` });
    if (said.type === "resource-answer") return plain("response", 0, { value: said.taken ? "taken" : "refused" });
    return others(data);
  };
}

/** The name and number of a call, which story steps use to select a message. */
export function callIn(system: LockSystem, data: unknown): CallNamed {
  const { type, n } = data as ResourceSaid;
  return type === "resource-write" || type === "resource-answer" ? { name: type, number: n } : system.callIn(data);
}
