/** Shortens a story's labels in the same way as the members' names. */
import { wordingsOf } from "../trace/short-names.ts";
import type { PartLabels } from "./story.ts";

/** Every drawing has room for a label of this length, or for most of it. */
const WHOLE_MAX = 12;
/** A longer wording would be wider than the part that it labels. */
const DRAWN_MAX = 24;

/** A label is told apart from those of its own kind: servers, clients or terminals. */
const kindOf = (part: string): string => /^[a-z]*/.exec(part)?.[0] ?? "";

/** The wordings of a part's label for a drawing, the longest first. Empty if the part has no label. */
export function labelWordings(labels: PartLabels | undefined, part: string): string[] {
  const label = labels?.[part] ?? "";
  if (label.length <= WHOLE_MAX) return label === "" ? [] : [label];
  const peers = Object.entries(labels ?? {}).filter(([other]) => kindOf(other) === kindOf(part));
  const all = wordingsOf(peers.map(([, text]) => text))[peers.findIndex(([other]) => other === part)] ?? [];
  return all.filter((text, i) => text.length <= DRAWN_MAX || i === all.length - 1);
}
