/** ZooKeeper's lanes. Terms, ballots and election timers belong to the Raft that stands in for ZAB, so they are left out. */
import type { Lang } from "../../../../i18n/lang.ts";
import type { Language } from "../../../../i18n/language.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { STORY_MESSAGES } from "../../../stage/words/messages.ts";
import type { MemberContent } from "../../model/content.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import { type CellWords, type LoggedCell, ownWords } from "../raft/cell-content.ts";
import { raftLanes } from "../raft/lanes.ts";
import type { Lanes } from "../../model/stack-model.ts";
import { entryNote, type Meaning, simulationNote, zooKeeperOf, zooKeeperWords } from "./entries.ts";
import { ZOOKEEPER_MESSAGES } from "./messages.ts";

export function zooKeeperLanes(view: Mirror, language: Language): Lanes {
  const { lang } = language;
  const { standIn, about } = ZOOKEEPER_MESSAGES[lang];
  const lanes = raftLanes(view, language, (cell) => cellWords(view, cell, lang));
  return {
    ...lanes,
    title: standIn,
    about,
    counted: "servers",
    members: (chain) => lanes.members(chain).map((member) => withoutRaft(view, member, lang)),
    indexLabel: (index) => [String(index)],
  };
}

/** A server that knows no leader is in ZooKeeper's state LOOKING. */
function withoutRaft(view: Mirror, member: MemberContent, lang: Lang): MemberContent {
  const { id, look, note, count, isAlone } = member;
  const follows = look === "follower" && view.members.get(id)?.leader !== null;
  const isLooking = !follows && ["follower", "pre-vote", "candidate"].includes(look);
  const role = isLooking ? STORY_MESSAGES[lang].roles.looking : member.role;
  return {
    ...member,
    look: follows ? "neutral" : isLooking ? "candidate" : look,
    role,
    term: null,
    label: STORY_MESSAGES[lang].label(id, isAlone ? [role, PICTURE_MESSAGES[lang].noQuorum] : [role]),
    note: note?.tone === "asking" ? null : note,
    count: count?.tone === "asking" ? null : count,
    tally: [],
    draining: null,
  };
}

function cellWords(view: Mirror, cell: LoggedCell, lang: Lang): CellWords {
  const { committed, uncommitted } = PICTURE_MESSAGES[lang];
  const { hasFailed, ...asked } = zooKeeperOf(view).entries.get(cell.id) ?? {
    label: cell.label,
    owner: null,
    keys: [],
    hasFailed: undefined,
  };
  const entry: Meaning = hasFailed && cell.isApplied ? { ...asked, hasFailed } : asked;
  const words = entry.label === "" ? { ...ownWords(cell, lang), glyph: null } : zooKeeperWords(entry, lang);
  const said = ZOOKEEPER_MESSAGES[lang].entry(
    cell.index,
    `${words.verb[0]} ${words.name}`.trim(),
    cell.isCommitted ? committed : uncommitted,
  );
  return {
    ...words,
    term: 1,
    namesTerm: false,
    isDimmed: simulationNote(entry, lang) !== null,
    outcome: entry.hasFailed ? "cross" : null,
    label: `${said} ${entryNote(entry, lang) ?? entry.label}`,
  };
}
