/** Guides the user through the classic failure: a holder pauses before its write, and fencing then stops that write. */
import {
  type LabClientView,
  type LabView,
  type ProcessId,
  type ResourceWrite,
  type ResourceView,
} from "../../../engine/index.ts";
import { sampleOf } from "../../../engine/lab-stories.ts";
import type { LivePlayback } from "../../playback/live/controls.ts";
import { readRunState } from "../../playback/store/run-state.ts";

export type StaleWriteStep =
  | { readonly is: "pause" | "wait"; readonly client: ProcessId }
  | { readonly is: "resume"; readonly client: ProcessId; readonly other: ProcessId }
  | { readonly is: "stale" | "refused"; readonly write: ResourceWrite };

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
  if (write !== undefined) return { is: write.fate === "stale" ? "stale" : "refused", write };
  const holder = lab.clients.find(({ standing, liveness }) => standing === "holder" && liveness === "running");
  const hasRival = lab.clients.some(({ standing }) => standing === "waiting");
  return holder !== undefined && canPause && hasRival ? { is: "pause", client: holder.id } : null;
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

/** Goes back to just before a write arrives, or before the latest read of a counter, and turns fencing on. */
export async function fenceBefore(
  player: LivePlayback,
  { id, counter }: ResourceView,
  { at }: ResourceWrite,
): Promise<void> {
  player.pause();
  await player.seek((counter?.reads.findLast((read) => read.at < at)?.at ?? at) - 1);
  await player.dispatch({ type: "fence", process: id, on: true, ...(counter && { reads: true }) });
  player.play();
}
