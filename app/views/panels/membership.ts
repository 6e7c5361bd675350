import type { Command, ConfView, MembershipStep, ProcessId } from "../../../engine/index.ts";
import { type ConfPlace, placeIn } from "../../playback/store/selectors.ts";

export type Wish = "voter" | "learner" | "outside";
export const WISHES: readonly Wish[] = ["voter", "learner", "outside"];

const MACHINES_MAX = 9;

/** The first unused machine id, or null if all are in use. */
export function nextMachine(present: readonly ProcessId[]): ProcessId | null {
  for (let i = 1; i <= MACHINES_MAX; i += 1) {
    const id = `n${i}` as ProcessId;
    if (!present.includes(id)) return id;
  }
  return null;
}

export function wishOf(place: ConfPlace): Wish {
  if (place === "learner") return "learner";
  return place === "voter" || place === "new" ? "voter" : "outside";
}

const OPERATIONS: Readonly<Record<Wish, MembershipStep["operation"]>> = {
  voter: "add-voter",
  learner: "add-learner",
  outside: "remove",
};

/** The steps from the current configuration to the wanted one. */
export function stepsTo(conf: ConfView | null, wishes: ReadonlyMap<ProcessId, Wish>): readonly MembershipStep[] {
  return [...wishes].flatMap(([id, wish]) =>
    wish === wishOf(placeIn(conf, id)) ? [] : [{ operation: OPERATIONS[wish], id }],
  );
}

export function change(
  leader: ProcessId,
  steps: readonly MembershipStep[],
  transition: "auto" | "implicit" | "explicit" = "auto",
): Command {
  return { type: "membership", member: leader, transition, steps };
}
