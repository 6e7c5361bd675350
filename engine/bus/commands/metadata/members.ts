/** Schemas, fuzz generators and UI strings for requests to members. */
import * as v from "valibot";
import {
  BROKEN_RULES,
  type Command,
  MEMBERS_MAX,
  type MembershipStep,
  type ProcessId,
  processIds,
  type RaftSettings,
} from "../../command.ts";
import type { MetadataTable } from "../entry.ts";
import { type MembershipTransition, TRANSITIONS } from "../members.ts";
import { pick, type RandomFault, someMember } from "../random-fault.ts";
import { list, processId } from "../ranges.ts";

export const MEMBERS_METADATA = {
  transfer: {
    range: { to: processId(), from: v.exactOptional(processId()) },
    phrases: {
      "transfer leadership to MEMBER | move leadership to MEMBER | move the leader to MEMBER | hand over to MEMBER": {
        type: "transfer",
      },
    },
    generators: {
      transfer: { weight: 3, clusterOnly: true, commands: (fuzz) => [{ type: "transfer", to: someMember(fuzz) }] },
    },
    strings: { "command.transfer": ["Transfer leadership to it", "把领导权移交给它"] },
  },
  "time-out": {
    range: { process: processId() },
    generators: "Clock faults and partitions already make election timers expire early.",
    strings: { "command.time-out": ["Time out now", "立即超时"] },
  },
  snapshot: {
    range: { process: processId() },
    generators: {
      snapshot: {
        weight: 2,
        clusterOnly: true,
        commands: (fuzz) => [{ type: "snapshot", process: someMember(fuzz) }],
      },
    },
    strings: { "command.snapshot": ["Take a snapshot", "生成快照"] },
  },
  "expire-lease": {
    range: { process: processId(), lease: v.pipe(v.string(), v.regex(/^-?\d{1,19}$/)) },
    generators: "Pauses and partitions already make leases expire.",
    strings: { "command.expire-lease": ["Expire a lease", "让租约过期"] },
  },
  compact: {
    range: { process: processId() },
    generators: "The workload's clients already compact.",
    strings: { "command.compact": ["Compact the history", "压缩历史版本"] },
  },
  settings: {
    range: {
      settings: v.strictObject({
        preVote: v.boolean(),
        checkQuorum: v.boolean(),
        readOnly: v.picklist(["safe", "lease-based"]),
        broken: list(v.picklist(BROKEN_RULES), BROKEN_RULES.length),
      }),
    },
    generators: {
      settings: {
        weight: 1,
        clusterOnly: true,
        commands: ({ rng, settings }) => [{ type: "settings", settings: { ...settings, preVote: rng.below(2) === 0 } }],
      },
    },
    calm: (fuzz) => [{ type: "settings", settings: recoverySettings(fuzz) }],
    strings: { "command.settings": ["Change the members' settings", "更改成员设置"] },
  },
  membership: {
    range: {
      member: processId(),
      transition: v.picklist(TRANSITIONS),
      steps: list(
        v.strictObject({ operation: v.picklist(["add-voter", "add-learner", "remove"]), id: processId() }),
        16,
      ),
    },
    generators: {
      "add-member": { weight: 2, clusterOnly: true, commands: addMember },
      promote: {
        weight: 2,
        clusterOnly: true,
        commands: (fuzz) => fuzz.spawned.map((id) => membership(someMember(fuzz), [{ operation: "add-voter", id }])),
      },
      "remove-member": { weight: 1, clusterOnly: true, commands: removeMember },
      replace: { weight: 2, clusterOnly: true, commands: replaceMember },
      "leave-joint": { weight: 2, clusterOnly: true, commands: (fuzz) => [membership(someMember(fuzz), [])] },
    },
    strings: { "command.membership": ["Change the membership", "变更成员"] },
  },
} as const satisfies Partial<MetadataTable>;

/**
 * The initial settings. The final recovery phase turns on PreVote if a member was removed and nothing else protects the
 * leader: a member unaware of its removal campaigns forever and deposes every leader (thesis §4.2.3).
 */
function recoverySettings({ settings, removed, isOver }: RandomFault): RaftSettings {
  const unguarded = removed.length > 0 && !settings.preVote && !settings.checkQuorum;
  return unguarded && isOver ? { ...settings, preVote: true } : settings;
}

function membership(
  member: ProcessId,
  steps: readonly MembershipStep[],
  transition: MembershipTransition = "auto",
): Command {
  return { type: "membership", member, transition, steps };
}

/** Adds a new machine as a learner or a voter. */
function addMember({ rng, members, spawned }: RandomFault): readonly Command[] {
  const id = processIds("n", MEMBERS_MAX)[members.length + spawned.length];
  if (id === undefined || spawned.length >= 2) return [];
  spawned.push(id);
  const operation = rng.below(2) === 0 ? "add-learner" : "add-voter";
  return [{ type: "spawn", process: id }, membership(pick(rng, members), [{ operation, id }])];
}

/** Picks an initial member to remove. Never the first, so that one always remains. */
function removable({ rng, members, removed }: RandomFault): ProcessId | null {
  const left = members.slice(1).filter((id) => !removed.includes(id));
  if (left.length === 0) return null;
  const id = pick(rng, left);
  removed.push(id);
  return id;
}

function removeMember(fuzz: RandomFault): readonly Command[] {
  const id = removable(fuzz);
  return id === null ? [] : [membership(pick(fuzz.rng, fuzz.members), [{ operation: "remove", id }])];
}

/** Two simultaneous changes use a joint configuration, which ends automatically or on `leave-joint`. */
function replaceMember(fuzz: RandomFault): readonly Command[] {
  const { rng, members, spawned } = fuzz;
  const joins = spawned.at(-1);
  const leaves = joins === undefined ? null : removable(fuzz);
  if (joins === undefined || leaves === null) return [];
  const steps: readonly MembershipStep[] = [
    { operation: "add-voter", id: joins },
    { operation: rng.below(3) === 0 ? "add-learner" : "remove", id: leaves },
  ];
  return [membership(pick(rng, members), steps, pick(rng, TRANSITIONS))];
}
