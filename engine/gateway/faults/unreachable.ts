/** Finds the faults that can never trigger, whatever the clients do with their keys and locks. */
import { isEqual } from "../../base/share.ts";
import type { Command, ProcessId } from "../../bus/command.ts";
import { type Action, clientStopOf, mainCommand, type Trigger } from "../../verify/fault.ts";
import { not, type Predicate } from "../../verify/predicate.ts";
import { type FaultTarget, isClient, partsOf } from "../../verify/target.ts";
import { hasKey } from "../request-reader.ts";
import { atomsOf } from "./conditions.ts";
import type { ParsedFault } from "./file.ts";

const LEADER: Predicate = { is: "leader" };
const QUORUM: Predicate = { is: "quorum" };
const HARMLESS_TO_QUORUM: readonly Command["type"][] = [
  "heal",
  "resume",
  "transfer",
  "outside",
  "expire-lease",
  "compact",
];

/** Why no client can be paused, or killed, in this run. */
export type StopObstacles = Readonly<Partial<Record<"pause" | "crash", string>>>;

/** @returns an error message for each such fault */
export function unreachableFaults(
  faults: readonly ParsedFault[],
  members: number,
  obstacles: StopObstacles = {},
): string[] {
  const reachable = new Set<ParsedFault>();
  /** One reachable action of each kind. The others could cause nothing more, and a file may have thousands. */
  const causes = new Map<string, Action>();
  const reasonOf = (fault: ParsedFault, index: number): string | null => {
    const { trigger, action } = fault;
    const atoms = trigger.on === "state" ? atomsOf(trigger.predicate) : [];
    if (trigger.on === "previous" && !reachable.has(faults[index - 1] as ParsedFault))
      return "the fault before it never does";
    const stop = "target" in action && isClient(action.target) ? clientStopOf(action) : null;
    return (
      (stop === null ? undefined : obstacles[stop]) ??
      keylessCallError(trigger) ??
      contradiction(atoms, members) ??
      missingTargetError(action, members) ??
      conflict(atoms, action) ??
      missingCauseError(atoms, action, [...causes.values()])
    );
  };
  // A fault may depend on one further down, so this repeats until nothing is added.
  for (let size = -1; size < reachable.size;) {
    size = reachable.size;
    for (const [index, fault] of faults.entries()) {
      if (reachable.has(fault) || reasonOf(fault, index) !== null) continue;
      reachable.add(fault);
      for (const cause of causesIn(fault.action)) causes.set(kindOf(cause), cause);
    }
  }
  return faults.flatMap((fault, index) =>
    reachable.has(fault) ? [] : [`${fault.place}: "${fault.label}" can never trigger: ${reasonOf(fault, index)}.`],
  );
}

/** The action once for each part of its target. */
function causesIn(action: Action): Action[] {
  return "target" in action ? partsOf(action.target).map((target) => ({ ...action, target })) : [action];
}

/** Any two clients may be the same one, so their names do not count. */
function kindOf(action: Action): string {
  const target = "target" in action && (isClient(action.target) ? "client" : action.target);
  return JSON.stringify([action.do, mainCommand(action).type, target]);
}

function keylessCallError(trigger: Trigger): string | null {
  if (trigger.on !== "call" || trigger.call.key === undefined || hasKey(trigger.call.method)) return null;
  return `a ${trigger.call.method} request has no key, so leave out "on …"`;
}

/** Returns the atomic predicates and everything that they imply. */
function withImplications(atoms: readonly Predicate[]): Predicate[] {
  return atoms.flatMap((atom): Predicate[] => {
    if (atom.is === "leader") return [atom, QUORUM];
    if (isEqual(atom, not(QUORUM))) return [atom, not(LEADER)];
    if (atom.is === "key") return [atom, { is: "key", key: atom.key }];
    if (atom.is === "lock") return [atom, { is: "lock", state: atom.state }];
    if (atom.is !== "role") return [atom];
    const runs: Predicate = { is: "status", process: atom.process, status: "running" };
    return atom.role === "leader" ? [atom, runs, LEADER, QUORUM] : [atom, runs];
  });
}

function excludes(a: Predicate, b: Predicate): boolean {
  if (a.is === "status" && b.is === "status") return a.process === b.process && a.status !== b.status;
  if (a.is === "key" && b.is === "key") return a.key === b.key && (a.value ?? b.value) !== (b.value ?? a.value);
  if (a.is === "role" && b.is === "role")
    return a.process === b.process ? a.role !== b.role : a.role === "leader" && b.role === "leader";
  return isEqual(not(a), b);
}

function contradiction(atoms: readonly Predicate[], members: number): string | null {
  const facts = withImplications(atoms);
  const stopped = new Set(
    facts.flatMap((one) => (one.is === "status" && one.status !== "running" ? [one.process] : [])),
  );
  if (stopped.size >= members / 2) facts.push(not(QUORUM));
  return facts.some((a) => facts.some((b) => excludes(a, b))) ? "its conditions contradict each other" : null;
}

function missingTargetError(action: Action, members: number): string | null {
  const { type } = mainCommand(action);
  if (members === 1 && type === "transfer") return "a cluster of one member has no one to transfer leadership to";
  if (members === 1 && type === "network") return "a cluster of one member has no messages between members";
  if (!("target" in action)) return null;
  const { target } = action;
  const from = action.do === "cut" ? action.from : "all";
  const sides = from === "others" ? [target] : [target, from];
  if (members === 1 && sides.some((side) => partsOf(side).every(isFollower)))
    return "a cluster of one member has no follower";
  if (type === "transfer" && target === "leader") return "the leader already leads";
  if (from === "others")
    return target === "members" || (members === 1 && !isClient(target)) ? "there are no other members" : null;
  if (isClient(target) && isClient(from)) return "clients have no links to each other";
  const isSingle = target === "leader" || target === "follower" || processOf(target) !== null;
  return isSingle && isEqual(target, from) ? "a member has no link to itself" : null;
}

/** The condition rules out the fault's target. */
function conflict(atoms: readonly Predicate[], action: Action): string | null {
  if (!("target" in action)) return null;
  const { type } = mainCommand(action);
  const { target } = action;
  const implies = (fact: Predicate): boolean => withImplications(atoms).some((one) => isEqual(one, fact));
  const needsLeader =
    type === "transfer" ||
    type === "expire-lease" ||
    ((target === "leader" || isFollower(target)) && type !== "restart" && type !== "resume");
  if (needsLeader && implies(not(LEADER))) return "it needs a leader, and its condition says that there is none";
  if (target === "holder" && type !== "resume" && implies(not({ is: "lock", state: "holds" })))
    return "its condition says that there is no holder";
  const process = processOf(target);
  if (process === null) return null;
  if (type === "transfer" && implies({ is: "role", process, role: "leader" })) return `${process} already leads`;
  const isDown = implies({ is: "status", process, status: "down" });
  if (isDown && ["pause", "resume", "transfer"].includes(type)) return `its condition says that ${process} is down`;
  return type === "resume" && implies({ is: "status", process, status: "running" })
    ? `its condition says that ${process} is running`
    : null;
}

/** The fault waits for a state that only another fault can cause. */
function missingCauseError(atoms: readonly Predicate[], action: Action, others: readonly Action[]): string | null {
  const does = (types: readonly Command["type"][], target?: FaultTarget): boolean =>
    others.some(
      (other) =>
        types.includes(mainCommand(other).type) &&
        "target" in other &&
        mayOverlap(other.target, target ?? other.target),
    );
  for (const atom of atoms) {
    if (isEqual(atom, not(QUORUM)) && others.every(isHarmlessToQuorum))
      return "no other fault can cost the cluster its quorum";
    if (atom.is !== "status" || atom.status === "running") continue;
    const { process, status } = atom;
    if (!does(status === "down" ? ["crash", "restart"] : ["pause"], { process }))
      return `no other fault ${status === "down" ? "crashes" : "pauses"} ${process}`;
  }
  const { type } = mainCommand(action);
  if (type === "heal" && !does(["cut"])) return "no other fault partitions the network";
  if (type === "resume" && "target" in action && !does(["pause"], action.target))
    return `no other fault pauses that ${isClient(action.target) ? "client" : "member"}`;
  return null;
}

function isHarmlessToQuorum(action: Action): boolean {
  return (
    HARMLESS_TO_QUORUM.includes(mainCommand(action).type) ||
    ("target" in action && isClient(action.target) && action.do === "each")
  );
}

function mayOverlap(a: FaultTarget, b: FaultTarget): boolean {
  const differ = (x: FaultTarget, y: FaultTarget): boolean =>
    (processOf(x) !== null && processOf(y) !== null && processOf(x) !== processOf(y)) ||
    isClient(x) !== isClient(y) ||
    (x === "leader" && isFollower(y)) ||
    (y === "leader" && isFollower(x));
  return partsOf(a).some((x) => partsOf(b).some((y) => !differ(x, y)));
}

function processOf(target: FaultTarget): ProcessId | null {
  return typeof target === "object" && "process" in target ? target.process : null;
}

function isFollower(target: FaultTarget): boolean {
  return target === "follower" || target === "followers";
}
