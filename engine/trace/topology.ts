/** The members' names and sites, as the view and the account have them. They never change during a run. */
import type { Site } from "../bus/sites.ts";

/**
 * `full` is for running text and screen readers. `title` is for a headline, a button or a menu. `short` is for words
 * inside a drawing, a step or a lane. `disc` has at most three characters.
 */
export type NameForm = "full" | "title" | "short" | "disc";

export interface MemberName extends Readonly<Record<NameForm, string>> {
  /** The longest first, for a drawing that measures its room. */
  readonly wordings: readonly string[];
}

export interface TopologyView {
  /** By id, for the members that have a name. */
  readonly names: Readonly<Record<string, MemberName>>;
  readonly sites: readonly Site[];
}

export const NO_TOPOLOGY: TopologyView = { names: {}, sites: [] };

/** The name that a user has given a member. Any text may be passed as an id. */
export const givenName = (topology: TopologyView | undefined, id: string): MemberName | undefined =>
  topology !== undefined && Object.hasOwn(topology.names, id) ? topology.names[id] : undefined;
