import {
  type Command,
  type ConfView,
  type MembershipStep,
  type ProcessId,
  type ConfPlace,
  placeIn,
} from "../../../../engine/index.ts";

export type TargetRole = "voter" | "learner" | "outside";
export const TARGET_ROLES: readonly TargetRole[] = ["voter", "learner", "outside"];

const MEMBER_IDS_MAX = 9;

/** The first unused member id, or null if all are in use. */
export function nextMemberId(present: readonly ProcessId[]): ProcessId | null {
  for (let i = 1; i <= MEMBER_IDS_MAX; i += 1) {
    const id = `n${i}` as ProcessId;
    if (!present.includes(id)) return id;
  }
  return null;
}

export function targetRoleOf(place: ConfPlace): TargetRole {
  if (place === "learner") return "learner";
  return place === "voter" || place === "new" ? "voter" : "outside";
}

const OPERATIONS: Readonly<Record<TargetRole, MembershipStep["operation"]>> = {
  voter: "add-voter",
  learner: "add-learner",
  outside: "remove",
};

/** The steps from the current configuration to the wanted one. */
export function stepsTo(conf: ConfView, roles: ReadonlyMap<ProcessId, TargetRole>): readonly MembershipStep[] {
  return [...roles].flatMap(([id, role]) =>
    role === targetRoleOf(placeIn(conf, id)) ? [] : [{ operation: OPERATIONS[role], id }],
  );
}

export function membershipCommand(
  leader: ProcessId,
  steps: readonly MembershipStep[],
  transition: "auto" | "implicit" | "explicit" = "auto",
): Command {
  return { type: "membership", member: leader, transition, steps };
}
