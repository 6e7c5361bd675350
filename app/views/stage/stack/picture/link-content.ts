/** The links between members, and the wires from clients to members. */
import { isDown, linkKey, type ProcessId } from "../../../../../engine/index.ts";
import { missedHeartbeat } from "../../../../shared/view/heartbeat.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { connectedMembers, lostMember } from "../connections.ts";
import type { Hop } from "../hops.ts";
import type { Box } from "./geometry.ts";
import type { Layout } from "./layout.ts";
import type { MemberContent } from "./member-content.ts";
import { linkOf, type Route, wireOf } from "./routes.ts";

/** Its path leads from `from` to `to`: the way of a vote, of heartbeats, or the only way that is cut. */
export interface LinkContent extends Route {
  /** The same for both directions. */
  readonly id: string;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly look: "idle" | "wire" | "broken" | "leads" | "asks" | "votes" | "down" | "cut" | "one-way";
  /** The vote on it has been counted. */
  readonly hasTick?: boolean;
  /** The trace is delivering heartbeats along it. */
  readonly hasHeartbeats?: boolean;
}

type Ends = Pick<LinkContent, "from" | "to" | "look" | "hasTick" | "hasHeartbeats">;

/** Up to this many members, every link is drawn. */
const ALL_LINKS_MAX = 3;
const WIRES_APART = 13;

function cutOf({ cuts }: Mirror, a: ProcessId, b: ProcessId): Ends | null {
  const forth = cuts.has(linkKey({ from: a, to: b }));
  const back = cuts.has(linkKey({ from: b, to: a }));
  if (forth === back) return forth ? { from: a, to: b, look: "cut" } : null;
  return forth ? { from: a, to: b, look: "one-way" } : { from: b, to: a, look: "one-way" };
}

/** @param pointed a member whose links are all drawn */
export function linkContents(
  view: Mirror,
  members: readonly MemberContent[],
  hops: readonly Hop[],
  layout: Layout,
  pointed: ProcessId | null,
): LinkContent[] {
  const laneOf = (id: ProcessId): number => view.memberIds.indexOf(id);
  const isElecting = members.some(({ look }) => look === "candidate" || look === "pre-vote");
  const isMissed = ({ id, look }: MemberContent): boolean =>
    look === "down" &&
    !isElecting &&
    [...view.members.values()].some((one) => one.leader === id && !isDown(one.liveness));
  const isWanted = (pair: readonly [MemberContent, MemberContent], { look }: Ends): boolean => {
    const [a, b] = pair;
    const ids = [a.id, b.id];
    const carries = ({ from, to }: Hop): boolean =>
      from.is === "member" && "id" in to && from.id !== to.id && ids.includes(from.id) && ids.includes(to.id);
    if (members.length <= ALL_LINKS_MAX || ids.some((id) => id === pointed) || hops.some(carries)) return true;
    if (look === "down") return pair.some(isMissed);
    if (look === "one-way" || (look === "cut" && a.isAlone === b.isAlone)) return true;
    return pair.some((one) => ["leader", "isolated", "candidate"].includes(one.look));
  };
  return members.flatMap((lower, i) =>
    members.slice(0, i).flatMap((upper): LinkContent | [] => {
      const ends = cutOf(view, upper.id, lower.id) ?? directed(view, upper, lower) ?? directed(view, lower, upper);
      const link = ends ?? { from: upper.id, to: lower.id, look: "idle" };
      if (!isWanted([upper, lower], link)) return [];
      return { ...link, ...linkOf(layout, laneOf(link.from), laneOf(link.to)), id: `${upper.id} ${lower.id}` };
    }),
  );
}

/** Null unless the first member gives the link its look. */
function directed(view: Mirror, sender: MemberContent, receiver: MemberContent): Ends | null {
  const ends = { from: sender.id, to: receiver.id };
  if (sender.look === "down" || receiver.look === "down") return { ...ends, look: "down" };
  if (sender.look === "leader" || sender.look === "isolated") {
    const { leader, timer, liveness } = view.members.get(receiver.id) ?? {};
    const isFresh = timer?.kind === "election" && view.at - timer.setAt < missedHeartbeat(view.timing);
    return { ...ends, look: "leads", hasHeartbeats: leader === sender.id && liveness === "running" && isFresh };
  }
  if (sender.look !== "candidate") return null;
  const vote = sender.candidacy?.votes[receiver.id];
  if (vote?.answer !== "granted") return { ...ends, look: "asks" };
  return { from: receiver.id, to: sender.id, look: "votes", hasTick: vote.counted };
}

/** @param places of the clients that get wires */
export function wireContents(view: Mirror, places: ReadonlyMap<ProcessId, Box>, layout: Layout): LinkContent[] {
  const wires = [...places].flatMap(([client, place]) => {
    const connected = connectedMembers(view, client);
    const lost = lostMember(view, client);
    return view.memberIds.flatMap((member, lane) =>
      member === lost || connected.includes(member) ? { client, place, member, lane, isLost: member === lost } : [],
    );
  });
  return wires.map((wire): LinkContent => {
    const { client, place, member, lane, isLost } = wire;
    const sharing = wires.filter((other) => other.member === member);
    const apart = Math.min(WIRES_APART, (1.4 * layout.radius) / sharing.length);
    const { path, breakAt } = wireOf(layout, place, lane, (sharing.indexOf(wire) - (sharing.length - 1) / 2) * apart);
    const ends: Ends = cutOf(view, client, member) ?? { from: client, to: member, look: isLost ? "broken" : "wire" };
    return { ...ends, id: `${client} ${member}`, path: ends.from === client ? path : path.toReversed(), breakAt };
  });
}
