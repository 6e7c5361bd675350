/** The links between members, and the wires from clients to members. */
import { isDown, linkKey, type ProcessId } from "../../../../engine/index.ts";
import { laneIds } from "../../../shared/view/facts.ts";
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
}

/** Up to this many members, every link is drawn. */
const ALL_LINKS_MAX = 3;
const WIRES_APART = 13;

function cutOf({ cuts }: Mirror, a: ProcessId, b: ProcessId): LinkState | null {
  const forth = cuts.has(linkKey({ from: a, to: b }));
  const back = cuts.has(linkKey({ from: b, to: a }));
  if (forth === back) return forth ? { from: a, to: b, look: "cut" } : null;
  return forth ? { from: a, to: b, look: "one-way" } : { from: b, to: a, look: "one-way" };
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
    if (look === "one-way" || (look === "cut" && a.isAlone === b.isAlone)) return true;
    return pair.some((one) => ["leader", "isolated", "candidate"].includes(one.look));
  };
  return members.flatMap((lower, i) =>
    members.slice(0, i).flatMap((upper): LinkContent | [] => {
      const isUp = upper.look !== "down" && lower.look !== "down";
      const own = isUp ? (lanes.link(upper, lower) ?? lanes.link(lower, upper)) : null;
      const link = cutOf(view, upper.id, lower.id) ??
        own ?? { from: upper.id, to: lower.id, look: isUp ? "idle" : "down" };
      if (!isWanted([upper, lower], link)) return [];
      return { ...link, ...linkOf(layout, laneOf(link.from), laneOf(link.to)), id: `${upper.id} ${lower.id}` };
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
    return { ...ends, id: `${client} ${member}`, path: ends.from === client ? path : path.toReversed(), breakAt };
  });
}
