/** The quality of each link, in each direction. */
import { type LinkEnds, type LinkQuality, MEMBERS_MAX, type ProcessId, processIds } from "../bus/command.ts";

export interface LinksView {
  /** The quality of clients' links, which a change of the network between members leaves alone. */
  readonly ofClients: LinkQuality;
  /** The directions that were given a quality of their own. */
  readonly own: readonly (LinkEnds & { readonly quality: LinkQuality })[];
}

export interface LinkConditions {
  /** The quality of the other links between members. */
  readonly network: LinkQuality;
  readonly links: LinksView;
}

const MEMBERS: readonly ProcessId[] = processIds("n", MEMBERS_MAX);

export const joinsMembers = ({ from, to }: LinkEnds): boolean => MEMBERS.includes(from) && MEMBERS.includes(to);

/** The quality that a direction has unless it was given its own. */
export const usualQuality = ({ network, links }: LinkConditions, link: LinkEnds): LinkQuality =>
  joinsMembers(link) ? network : links.ofClients;

export function qualityOf(view: LinkConditions, link: LinkEnds): LinkQuality {
  const own = view.links.own.find(({ from, to }) => from === link.from && to === link.to);
  return own?.quality ?? usualQuality(view, link);
}
