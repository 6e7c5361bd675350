/** The button for each step on the way to a stale write, and what it does to the run. */
import {
  clientName,
  type CounterRead,
  type Micros,
  type ProcessId,
  type ResourceView,
  type ResourceWrite,
} from "../../../../engine/index.ts";
import type { Fencing } from "../../../../engine/api/lock-labs.ts";
import type { LivePlayback } from "../../../playback/live/controls.ts";
import { readRunState } from "../../../playback/store/run-state.ts";
import { isAtWrite } from "../../../shared/view/paused-holder.ts";
import type { LockMessages } from "../../stage/lock/messages.ts";
import type { StaleWriteStep } from "./stale-write.ts";

export interface Offer {
  readonly label?: string;
  readonly act?: () => Promise<unknown>;
  readonly why?: string | undefined;
}

export function guidedOffer(
  step: StaleWriteStep,
  resource: ResourceView,
  messages: LockMessages,
  player: LivePlayback,
): Offer {
  const name = clientName("write" in step ? step.write.client : step.client);
  const offer = (label: string, act: () => Promise<unknown>, why: string): Offer => ({ label, act, why });
  const resume = async (client: ProcessId): Promise<void> => {
    await player.dispatch({ type: "resume", process: client });
    player.play();
  };
  switch (step.is) {
    case "pause":
      return offer(messages.pauseBeforeWrite(name), () => pauseBeforeWrite(player, step.client), messages.causesStale);
    case "wait":
      return { why: messages.waitForOther(name) };
    case "resume":
      return offer(messages.resume(name), () => resume(step.client), messages.resumeNow(name, clientName(step.other)));
    case "refused":
      return { why: messages.refused(name, step.write.token ?? "", step.write.greatest ?? "") };
    case "outdated":
      return { why: messages.counter.outdated(name, clientName(step.other)) };
    case "gap":
      return offer(
        messages.counter.tryEarlier(name),
        () => resumeAfterRead(player, resource, step.read, step.write.client, "writes"),
        messages.counter.whyEarlier(name, clientName(step.read.client)),
      );
    case "unseen":
      return offer(
        messages.counter.fenceReads,
        () => resumeAfterRead(player, resource, step.read, step.client, "reads"),
        messages.counter.unseen(name),
      );
    case "stale": {
      const why = (resource.counter ? messages.counter : messages).overwrote(name);
      if (step.write.token === null) return { why: resource.counter ? why : messages.noToken(name) };
      if (resource.fenced) return { why };
      return offer(messages.addFencing, () => fenceBefore(player, resource, step.write), why);
    }
  }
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
