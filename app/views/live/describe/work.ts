/** A draft together with the last paste, which can be undone. */
import { type Draft, type DraftMember, withNames } from "./draft.ts";
import type { MemberList } from "./member-list.ts";

export interface Work {
  readonly draft: Draft;
  /** The last list that was read, and the members to restore. Those are empty if no typed name was replaced. */
  readonly pasted?: { readonly list: MemberList; readonly replaced: readonly DraftMember[] };
}

/** A second paste replaces only the names of the first, so the way back still leads to the typed ones. */
export function withList({ draft, pasted }: Work, list: MemberList): Work {
  const listed = new Set(["", ...list.voters, ...(pasted?.list.voters ?? [])]);
  const losesNames = draft.members.some(({ name }) => !listed.has(name.trim()));
  const replaced = losesNames ? draft.members : (pasted?.replaced ?? []);
  return { draft: withNames(draft, list.voters), pasted: { list, replaced } };
}
