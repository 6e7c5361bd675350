/** How far a paused client that believes in its lock is on its way to a lost update. */
import type { LabClientView, LabView, ProcessId } from "../../../engine/index.ts";
import { sampleOf } from "../../../engine/api/lock-labs.ts";

export const isAtWrite = (client: LabClientView, lab: LabView): boolean => sampleOf(client, lab, 0).write === "ready";

/** The last other client whose write was accepted since this one took the lock. */
export function laterWriter({ believed, resource }: LabView, id: ProcessId): ProcessId | undefined {
  const since = believed.findLast(({ client }) => client === id)?.from ?? 0;
  return resource?.writes.findLast(({ client, at, fate }) => fate !== "refused" && client !== id && at > since)?.client;
}

/** Whether only time must pass: until a paused holder's lease expires, or until another holder writes before it. */
export function isWaitingOutPause(lab: LabView): boolean {
  const { client: holderId, expiresAt = null } = lab.queue[0] ?? {};
  const holder = lab.clients.find(({ id }) => id === holderId);
  if (holder === undefined || expiresAt === null) return false;
  const isOvertaken = ({ id }: LabClientView): boolean => laterWriter(lab, id) !== undefined;
  return lab.clients.some(
    (client) => client.liveness === "paused" && (client === holder || (isAtWrite(client, lab) && !isOvertaken(client))),
  );
}
