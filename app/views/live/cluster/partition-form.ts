/** The state of the partition dialog: the sides that it opens on, their changes, and the commands that apply them. */
import { type Command, linked, linkKey, majority, type ProcessId } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { laneIds, leaderOrPrimary } from "../../../shared/view/facts.ts";
import { type Sides, sidesOf } from "../../../playback/store/sides.ts";
import { linksOf } from "../../stage/faults.ts";
import { CLUSTER_MESSAGES } from "./messages.ts";

export interface PartitionForm {
  readonly members: readonly ProcessId[];
  readonly clients: readonly ProcessId[];
  /** A side may be empty. A client that is on no side reaches all of them. */
  readonly sides: Sides;
}

export const initialSides = (view: Mirror): Sides =>
  currentSides(view) ?? leaderInMinority(leaderOrPrimary(view), laneIds(view), view.register !== null);

/** There can be a side for each member, and one more for clients that reach no member. */
export function sideOptions({ members, clients, sides }: PartitionForm, id: ProcessId, lang: Lang) {
  const messages = CLUSTER_MESSAGES[lang];
  const canAdd = sides.length < members.length + Math.sign(clients.length);
  return [
    ...(clients.includes(id) ? [{ value: "-1", text: messages.everySide }] : []),
    ...sides.map((_, i) => ({ value: String(i), text: messages.side(i + 1) })),
    ...(canAdd ? [{ value: String(sides.length), text: messages.newSide }] : []),
  ];
}

/** @param to the value of one of the `sideOptions` */
export const sidesAfterMove = ({ members, clients, sides }: PartitionForm, id: ProcessId, to: number): Sides =>
  (to < sides.length ? sides : [...sides, []]).map((side: readonly ProcessId[], i) =>
    [...members, ...clients].filter((other) => (other === id ? i === to : side.includes(other))),
  );

/** The sides that are not empty. Null if they are too few for a partition. */
export function groupsOf(sides: Sides): Sides | null {
  const groups = sides.filter((side) => side.length > 0);
  return groups.length > 1 ? groups : null;
}

export function partitionCommands({ members, clients }: PartitionForm, groups: Sides, cuts: Mirror["cuts"]): Command[] {
  // A partition leaves alone the links of a process that it does not name.
  const free = clients.filter((id) => !groups.flat().includes(id)).flatMap((id) => linksOf(id, members));
  const links = free.filter((link) => cuts.has(linkKey(link)));
  const partition: Command = { type: "partition", groups };
  return links.length > 0 ? [{ type: "mend", links }, partition] : [partition];
}

/** The Raft sandbox's one client is the user, who reaches every member. */
export const clientsOf = ({ lab, etcd, clientIds }: Mirror): readonly ProcessId[] =>
  lab?.clients.map(({ id }) => id) ??
  (etcd === null ? [] : clientIds.filter((id) => etcd.programs === undefined || etcd.programs.has(id)));

/** Null if the members are connected. A client that reaches no member gets a side of its own. */
function currentSides(view: Mirror): Sides | null {
  const sides = sidesOf({ memberIds: laneIds(view), cuts: view.cuts });
  if (sides.length === 0) return null;
  const reachedBy = (client: ProcessId): Sides =>
    sides.filter((side) => side.some((id) => linked(view.cuts, client, id)));
  const confined = clientsOf(view).filter((id) => reachedBy(id).length < 2);
  const clientsOn = (side?: Sides[number]): ProcessId[] => confined.filter((id) => reachedBy(id)[0] === side);
  return [...sides.map((side) => [...side, ...clientsOn(side)]), clientsOn()].filter((side) => side.length > 0);
}

/** The default puts the leader in the minority, which is the most common demonstration. */
function leaderInMinority(leader: ProcessId | null, members: readonly ProcessId[], isRing: boolean): Sides {
  const first = leader ?? members[0];
  // On a ring, two sides are easiest to tell apart if each has only neighbours.
  const start = isRing && leader !== null ? members.indexOf(leader) : 0;
  const others = [...members.slice(start), ...members.slice(0, start)].filter((id) => id !== first);
  const rest = others.slice(Math.max(0, members.length - majority(members.length) - 1));
  return [members.filter((id) => !rest.includes(id)), members.filter((id) => rest.includes(id))];
}
