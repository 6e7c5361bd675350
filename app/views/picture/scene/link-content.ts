/** The links between members, and the wires from clients to members. */
import { isDown, type LinkFault, linkFaultOf, linkKey, type ProcessId } from "../../../../engine/index.ts";
import { laneIds, livenessOf } from "../../../shared/view/facts.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { connectedMembers, lostMember } from "../model/connections.ts";
import type { Hop } from "../model/hops.ts";
import type { LinkState, MemberContent } from "../model/content.ts";
import type { Box, Route } from "../marks/geometry.ts";
import type { Layout } from "./layout.ts";
import type { Moment } from "./moment.ts";
import { linkOf, wireOf } from "./routes.ts";

export interface LinkContent extends LinkState, Route {
  /** The same for both directions. */
  readonly id: string;
  /** Set if a direction is worse than usual, unless both are cut. The first goes from `from` to `to`. */
  readonly strands?: readonly [forth: Strand, back: Strand];
}

export interface Strand {
  readonly fault: LinkFault | null;
  /** It is not cut, does not lose everything, and both of its ends are up. */
  readonly getsThrough: boolean;
}

/** Up to this many members, every link is drawn. */
const ALL_LINKS_MAX = 3;
const WIRES_APART = 13;
const ALL_LOST = 1_000_000;

function cutOf({ cuts }: Mirror, a: ProcessId, b: ProcessId): LinkState | null {
  const forth = cuts.has(linkKey({ from: a, to: b }));
  const back = cuts.has(linkKey({ from: b, to: a }));
  if (forth === back) return forth ? { from: a, to: b, look: "cut" } : null;
  return forth ? { from: a, to: b, look: "one-way" } : { from: b, to: a, look: "one-way" };
}

function strandsOf(view: Mirror, { from, to, look }: LinkState): Pick<LinkContent, "strands"> {
  const [forth, back] = [linkFaultOf(view, { from, to }), linkFaultOf(view, { from: to, to: from })];
  if (look === "cut" || (forth === null && back === null)) return {};
  const isUp = look !== "broken" && [from, to].every((id) => !isDown(livenessOf(id)(view)));
  const strandOf = (fault: LinkFault | null): Strand => ({
    fault,
    getsThrough: isUp && !fault?.isCut && (fault?.lossPerMillion ?? 0) < ALL_LOST,
  });
  return { strands: [strandOf(forth), strandOf(back)] };
}

/** @param pointed a member whose links are all drawn */
export function linkContents(
  { view, model: { lanes }, layout }: Moment,
  members: readonly MemberContent[],
  hops: readonly Hop[],
  pointed: ProcessId | null,
): LinkContent[] {
  const laneOf = (id: ProcessId): number => laneIds(view).indexOf(id);
  const isElecting = members.some(({ look }) => look === "candidate" || look === "pre-vote");
  const isMissed = ({ id, look }: MemberContent): boolean =>
    look === "down" &&
    !isElecting &&
    [...view.members.values()].some((one) => one.leader === id && !isDown(one.liveness));
  const isWanted = (pair: readonly [MemberContent, MemberContent], { look }: LinkState): boolean => {
    const [a, b] = pair;
    const ids = [a.id, b.id];
    const carries = ({ from, to }: Hop): boolean =>
      from.is === "member" && "id" in to && from.id !== to.id && ids.includes(from.id) && ids.includes(to.id);
    if (members.length <= ALL_LINKS_MAX || ids.some((id) => id === pointed) || hops.some(carries)) return true;
    if (look === "down") return pair.some(isMissed);
    if (layout.lines && look !== "cut") return true;
    if (look === "cut" && a.isAlone === b.isAlone) return true;
    return pair.some((one) => ["leader", "isolated", "candidate"].includes(one.look));
  };
  return members.flatMap((lower, i) =>
    members.slice(0, i).flatMap((upper): LinkContent | [] => {
      if ([upper, lower].some(({ look }) => look === "removed" || look === "unstarted")) return [];
      const isUp = upper.look !== "down" && lower.look !== "down";
      const own = isUp ? (lanes.link(upper, lower) ?? lanes.link(lower, upper)) : null;
      const link = cutOf(view, upper.id, lower.id) ??
        own ?? { from: upper.id, to: lower.id, look: isUp ? "idle" : "down" };
      const strands = strandsOf(view, link);
      if (strands.strands === undefined && !isWanted([upper, lower], link)) return [];
      return {
        ...link,
        ...strands,
        ...linkOf(layout, laneOf(link.from), laneOf(link.to)),
        id: `${upper.id} ${lower.id}`,
      };
    }),
  );
}

/**
 * @param places of the clients that get wires
 * @param idle the clients that need no connection now, and so miss none
 */
export function wireContents(
  view: Mirror,
  places: ReadonlyMap<ProcessId, Box>,
  layout: Layout,
  idle: readonly ProcessId[] = [],
): LinkContent[] {
  const wires = [...places].flatMap(([client, place]) => {
    const connected = connectedMembers(view, client);
    const lost = idle.includes(client) ? undefined : lostMember(view, client);
    return view.memberIds.flatMap((member, lane) =>
      member === lost || connected.includes(member) ? { client, place, member, lane, isLost: member === lost } : [],
    );
  });
  return wires.map((wire): LinkContent => {
    const { client, place, member, lane, isLost } = wire;
    const sharing = wires.filter((other) => other.member === member);
    const apart = Math.min(WIRES_APART, (1.4 * layout.radius) / sharing.length);
    const { path, breakAt } = wireOf(layout, place, lane, (sharing.indexOf(wire) - (sharing.length - 1) / 2) * apart);
    const ends: LinkState = cutOf(view, client, member) ?? {
      from: client,
      to: member,
      look: isLost ? "broken" : "wire",
    };
    const route = { path: ends.from === client ? path : path.toReversed(), breakAt };
    return { ...ends, ...strandsOf(view, ends), ...route, id: `${client} ${member}` };
  });
}
