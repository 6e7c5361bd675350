/** etcd's lanes. While something is followed, each lane and each index also names its revision. */
import { type EntryView, type EtcdView, namedChange } from "../../../../../engine/index.ts";
import type { Language } from "../../../../i18n/language.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { type CellContent, type EntryWords, type MemberContent } from "../../model/content.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import { type CellWords, type LoggedCell, ownWords } from "../raft/cell-content.ts";
import { raftLanes } from "../raft/lanes.ts";
import type { Lanes } from "../../model/stack-model.ts";
import { entryText, type Naming } from "./entry-text.ts";
import { entryWords } from "./entry-words.ts";
import { namingOf } from "./naming.ts";

export function etcdLanes(view: Mirror, etcd: EtcdView, language: Language, isFollowing: boolean): Lanes {
  const { shortRevision, counted } = PICTURE_MESSAGES[language.lang];
  const naming = namingOf(view, language.lang);
  const lanes = raftLanes(view, language, (cell) => cellWords(view, cell, naming));
  const withRevision = (member: MemberContent): MemberContent => {
    const revision = etcd.members.get(member.id)?.revision;
    if (!isFollowing || revision === undefined || member.look === "down" || member.count !== null) return member;
    return {
      ...member,
      count: { figure: [shortRevision(revision), String(revision)], what: counted.store, tone: "neutral" },
    };
  };
  return {
    ...lanes,
    members: (chain) => lanes.members(chain).map(withRevision),
    indexLabel(index) {
      const entries = isFollowing ? [...etcd.entries.values()] : [];
      const revision = entries.find((entry) => entry.index === index && entry.revision !== null)?.revision;
      return [...(revision ? [`${index} · ${shortRevision(revision)}`, `${index} · r${revision}`] : []), String(index)];
    },
  };
}

function cellWords(view: Mirror, cell: LoggedCell, naming: Naming): CellWords {
  const { id, index, term, namesTerm, isCommitted } = cell;
  const { lang } = naming;
  const messages = PICTURE_MESSAGES[lang];
  const entry = view.etcd?.entries.get(id);
  const words = (entry && entryWords(entry, naming)) ?? memberWords(cell, naming);
  const outcome = entry !== undefined && cell.isApplied ? outcomeOf(entry, cell.label) : null;
  const what = (entry && entryText(entry, naming)?.join(" ")) ?? `${words.verb[0]} ${words.name}`.trim();
  const said = messages.entry(index, what, term, isCommitted ? messages.committed : messages.uncommitted);
  // A lock's keys have generated names, which say nothing.
  const key = view.lab === null && entry?.keys.length === 1 ? entry.keys[0] : undefined;
  const label = key === undefined || what.includes(key) ? said : `${said} (${key})`;
  return { ...words, term, namesTerm, outcome, label };
}

/** Only the label of a membership change or of an announcement has ids. In any other, "n1" may be a key. */
function memberWords(cell: LoggedCell, { lang, nameOf }: Naming): EntryWords {
  const words = ownWords(cell, lang);
  if (cell.kind !== "config" && !cell.label.startsWith("publish")) return words;
  return { ...words, name: namedChange(words.name, nameOf) };
}

function outcomeOf({ action, counts, isTxn }: EntryView, label: string): CellContent["outcome"] {
  // The store reports no effect of a member's own bookkeeping.
  if (counts === undefined || (action === "other" && !label.startsWith("compact"))) return null;
  if (counts.put + counts.deleted === 0) return "cross";
  return isTxn ? "tick" : null;
}
