/**
 * Guides the user through the classic failure: a holder pauses before its write, and fencing then stops that write.
 * With a counter, the same write then comes just after the next holder's read, which only fenced reads stop.
 */
import {
  type CounterRead,
  type LabClientView,
  type LabView,
  type Micros,
  type ProcessId,
  type ResourceWrite,
  type ResourceView,
} from "../../../engine/index.ts";
import { type Fencing, fencingOf, sampleOf } from "../../../engine/lock-labs.ts";
import type { LivePlayback } from "../../playback/live/controls.ts";
import { readRunState } from "../../playback/store/run-state.ts";

export type StaleWriteStep =
  | { readonly is: "pause" | "wait"; readonly client: ProcessId }
  | { readonly is: "resume" | "outdated"; readonly client: ProcessId; readonly other: ProcessId }
  | { readonly is: "stale" | "refused"; readonly write: ResourceWrite }
  /** A write was refused, but would not have been just after `read`. */
  | { readonly is: "gap"; readonly write: ResourceWrite; readonly read: CounterRead }
  /** `write` lost an increment, because `client` wrote just after `read` with a lower token. */
  | { readonly is: "unseen"; readonly client: ProcessId; readonly write: ResourceWrite; readonly read: CounterRead };

const isAtWrite = (client: LabClientView, lab: LabView): boolean => sampleOf(client, lab, 0).write === "ready";

/** @param canPause whether a pause can cost a client its lock: the lock must expire, and its holder must write */
export function staleWriteStep(lab: LabView, canPause: boolean): StaleWriteStep | null {
  const writes = lab.resource?.writes ?? [];
  const paused = lab.clients.find((client) => client.liveness === "paused" && isAtWrite(client, lab));
  if (paused !== undefined) {
    const since = lab.believed.findLast(({ client }) => client === paused.id)?.from ?? 0;
    const other = writes.findLast(
      ({ client, at, fate }) => fate !== "refused" && client !== paused.id && at > since,
    )?.client;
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

/** More than the steps that a client's threads take between acquiring the lock and its first write. */
const STEPS_MAX = 100;

/** Goes back to when the client acquired the lock, runs it up to its first write, and pauses its process there. */
export async function pauseBeforeWrite(player: LivePlayback, id: ProcessId): Promise<void> {
  const lab = () => readRunState(player.runId).view.lab;
  const isThere = (): boolean => {
    const view = lab();
    return view?.clients.some((client) => client.id === id && isAtWrite(client, view)) === true;
  };
  player.pause();
  await player.seek(lab()?.believed.findLast(({ client }) => client === id)?.from ?? 0);
  // oxlint-disable-next-line no-await-in-loop -- each step starts where the previous one ended
  for (let steps = 0; steps < STEPS_MAX && !isThere(); steps += 1) await player.step(`step:${id}`);
  if (isThere()) await player.dispatch({ type: "pause", process: id });
  player.play();
}

async function fenceAt(player: LivePlayback, { id }: ResourceView, at: Micros, fencing: Fencing): Promise<void> {
  player.pause();
  await player.seek(at);
  await player.dispatch({ type: "fence", process: id, on: true, ...(fencing === "reads" && { reads: true }) });
}

/** Goes back to just before a write arrives, and fences writes. */
export async function fenceBefore(player: LivePlayback, resource: ResourceView, { at }: ResourceWrite): Promise<void> {
  await fenceAt(player, resource, at - 1, "writes");
  player.play();
}

/** Goes back to just before a read, sets the fencing, and resumes the paused client just after that read. */
export async function resumeAfterRead(
  player: LivePlayback,
  resource: ResourceView,
  { at }: CounterRead,
  client: ProcessId,
  fencing: Fencing,
): Promise<void> {
  await fenceAt(player, resource, at - 1, fencing);
  await player.runTo(at + 1);
  const isPaused = readRunState(player.runId).view.lab?.clients.find(({ id }) => id === client)?.liveness === "paused";
  if (isPaused) await player.dispatch({ type: "resume", process: client });
  player.play();
}
