/**
 * Stages the loss of the Raft page's latest write. A crash alone is too late, because a copy that has been sent arrives
 * although its sender is dead. So the copies are dropped on their way.
 */
import { isDown, type Micros, type ProcessId, type Recorded, type RegisterCall } from "../../../../../engine/index.ts";
import { votersIn } from "../../../../shared/view/facts.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { electionTimeout, fineStep, type MovableRun, runUntil } from "./movable-run.ts";

export type LossObstacle = "oneVoter" | "noWrite" | "notLogged";

export interface StagedLoss {
  readonly value: string;
  readonly leader: ProcessId;
  /** `undecided` if the others elect no leader. */
  readonly fate: RegisterCall["fate"];
  readonly outcomeAt: Micros;
}

/** A write that was sent during a pause is not in the view yet, but it is among the run's commands. */
export function latestWrite(commands: readonly Recorded[], now: Micros): Recorded | undefined {
  return commands.findLast(({ at, command }) => command.type === "write" && at <= now);
}

function callOf({ clients }: Mirror, { at, command }: Recorded): RegisterCall | undefined {
  if (command.type !== "write") return undefined;
  const { requests = [] } = clients.get(command.client) ?? {};
  return requests.findLast(({ does, value, askedAt }) => does === "write" && value === command.value && askedAt >= at);
}

export function lossObstacle(view: Mirror, write: Recorded | undefined): LossObstacle | null {
  if (votersIn(view) < 2) return "oneVoter";
  if (write === undefined) return "noWrite";
  const call = callOf(view, write);
  return call?.entry === null && call.outcome === "refused" ? "notLogged" : null;
}

/** Records the faults on a new branch, and returns to the request. @returns null if no leader appends the write */
export async function stageLostWrite(run: MovableRun, write: Recorded): Promise<StagedLoss | null> {
  const timeout = electionTimeout(run.view());
  const step = fineStep(run.view());
  await run.seek(write.at);
  const isOver = (view: Mirror): boolean => {
    const { entry = null, outcome = "pending" } = callOf(view, write) ?? {};
    return entry !== null || outcome === "refused";
  };
  await runUntil(run, isOver, { step, within: 20 * timeout });
  const { entry, value } = callOf(run.view(), write) ?? {};
  const leader = [...run.view().members.values()].find(({ role, term }) => role === "leader" && term === entry?.term);
  if (!entry || !value || leader === undefined) return null;

  const copies = () =>
    [...run.view().flights.values()].filter(
      ({ kind, from, lost, figures, entryCount }) =>
        kind === "append" &&
        from === leader.id &&
        lost === null &&
        entryCount > 0 &&
        Number(figures["prevIndex"]) + entryCount >= entry.index,
    );
  // By the middle of their journey, the copies have been seen to leave.
  const { at } = run.view();
  const arrival = Math.min(at + 2 * step, ...copies().map(({ arrivesAt }) => arrivesAt ?? Infinity));
  await run.runTo(Math.floor((at + arrival) / 2));
  // The leader should keep the entry, so that it can be seen to be overwritten. A slow disk is not waited for.
  const dropUntilDurable = async ({ members }: Mirror): Promise<boolean> => {
    for (const { id } of copies()) await run.dispatch({ type: "drop", message: id });
    const { durable = 0, liveness } = members.get(leader.id) ?? {};
    return durable >= entry.index || liveness !== "running";
  };
  await runUntil(run, dropUntilDurable, { step, within: 2 * step });
  if (!isDown(run.view().members.get(leader.id)?.liveness ?? "crashed"))
    await run.dispatch({ type: "crash", process: leader.id });

  const crashedAt = run.view().at;
  const fateIn = (view: Mirror): RegisterCall["fate"] => callOf(view, write)?.fate ?? "undecided";
  const patience = { step: Math.ceil(timeout / 15), within: run.view().status.hasQuorum ? 30 * timeout : 0 };
  const isDecided = await runUntil(run, (view) => fateIn(view) !== "undecided", patience);
  const staged = {
    value,
    leader: leader.id,
    fate: fateIn(run.view()),
    outcomeAt: isDecided ? run.view().at : crashedAt + timeout,
  };
  await run.seek(write.at);
  return staged;
}
