/**
 * Guides the user through the classic failure: a holder pauses before its write, and fencing then stops that write.
 * With a counter, the same write then comes just after the next holder's read, which only fenced reads stop.
 */
import type { CounterRead, LabView, ProcessId, ResourceView, ResourceWrite } from "../../../../engine/index.ts";
import { fencingOf } from "../../../../engine/api/lock-labs.ts";
import { isAtWrite, laterWriter } from "../../../shared/view/paused-holder.ts";

export type StaleWriteStep =
  | { readonly is: "pause" | "wait"; readonly client: ProcessId }
  | { readonly is: "resume" | "outdated"; readonly client: ProcessId; readonly other: ProcessId }
  | { readonly is: "stale" | "refused"; readonly write: ResourceWrite }
  /** A write was refused, but would not have been just after `read`. */
  | { readonly is: "gap"; readonly write: ResourceWrite; readonly read: CounterRead }
  /** `write` lost an increment, because `client` wrote just after `read` with a lower token. */
  | { readonly is: "unseen"; readonly client: ProcessId; readonly write: ResourceWrite; readonly read: CounterRead };

/** @param canPause whether a pause can cost a client its lock: the lock must expire, and its holder must write */
export function staleWriteStep(lab: LabView, canPause: boolean): StaleWriteStep | null {
  const writes = lab.resource?.writes ?? [];
  const paused = lab.clients.find((client) => client.liveness === "paused" && isAtWrite(client, lab));
  if (paused !== undefined) {
    const other = laterWriter(lab, paused.id);
    if (other !== undefined) return { is: "resume", client: paused.id, other };
    return canPause ? { is: "wait", client: paused.id } : null;
  }
  const write = writes.findLast(({ fate }) => fate !== "accepted");
  if (write !== undefined && lab.resource) return stepAfter(write, lab.resource);
  const [read, last] = [lab.resource?.counter?.reads.at(-1), writes.at(-1)];
  if (read && last && read.at < last.at && read.client !== last.client)
    return { is: "outdated", client: read.client, other: last.client };
  const holder = lab.clients.find(({ standing, liveness }) => standing === "holder" && liveness === "running");
  const hasRival = lab.clients.some(({ standing }) => standing === "waiting");
  return holder !== undefined && canPause && hasRival ? { is: "pause", client: holder.id } : null;
}

function stepAfter(write: ResourceWrite, resource: ResourceView): StaleWriteStep {
  const plain = { is: write.fate === "stale" ? "stale" : "refused", write } as const;
  const reads = resource.counter?.reads.filter(({ at }) => at < write.at) ?? [];
  const own = reads.findLast(({ client }) => client === write.client);
  if (own === undefined || write.token === null || fencingOf(resource) === "reads") return plain;
  if (write.fate === "refused") {
    const read = reads.find(({ at }) => at > own.at);
    return read === undefined ? plain : { is: "gap", write, read };
  }
  const between = resource.writes.find(({ at, fate }) => fate !== "refused" && at > own.at && at < write.at);
  const isUnseen = between !== undefined && Number(between.token) < Number(write.token);
  return isUnseen ? { is: "unseen", client: between.client, write, read: own } : plain;
}
