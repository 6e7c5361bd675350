/** The replicated register in the picture. It has members and logs, and neither a lock nor a store. */
import { processName } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { entryLabel } from "../../../../shared/view/entries.ts";
import { shortChange } from "../../../stage/log/model.ts";
import { RAFT_MESSAGES } from "../../../stage/raft/messages.ts";
import type { Chain } from "../../model/chain.ts";
import { marksAmong } from "../../model/follow.ts";
import { EMPTY_STORE, type MemberContent } from "../../model/content.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import type { CellWords, LoggedCell } from "../raft/cell-content.ts";
import { raftLanes } from "../raft/lanes.ts";
import type { ShownStore, StackSystem } from "../../model/stack-model.ts";
import { registerChain } from "./chains.ts";
import { REGISTER_MESSAGES } from "./messages.ts";
import { registerSteps, registerToken } from "./step-text.ts";

const NO_STORE: ShownStore = {
  member: undefined,
  title: "",
  status: [],
  isBehind: false,
  content: () => EMPTY_STORE,
  changedBy: () => ({ id: "", order: 0 }),
};

export const registerStack: StackSystem = (view, language, { followed = null } = {}) => {
  const { lang } = language;
  const chain = registerChain(view);
  const lanes = raftLanes(view, language, (cell) => cellWords(cell, lang));
  return {
    cards: [],
    lanes: {
      ...lanes,
      about: [],
      indexLabel: (index) => [String(index)],
      members: (shown) => lanes.members(shown).map((member) => withoutOldVote(member, shown)),
    },
    store: NO_STORE,
    keys: [],
    followed,
    marks: marksAmong(followed, []),
    chain,
    steps: chain === null ? [] : registerSteps(chain, view, language),
    nameOf: processName,
    tokenOf: (hop, legs) => registerToken(lang, hop, legs),
    tokensAreMessages: true,
    renewedAt: () => 0,
  };
};

/** Beside the steps of a request, a vote would seem to be a part of them. */
function withoutOldVote(member: MemberContent, chain: Chain | null): MemberContent {
  const isRequest = chain?.kind === "write" || chain?.kind === "read";
  return isRequest && member.note?.tone === "asking" ? { ...member, note: null } : member;
}

/** Every entry is a write, so its term stands in the verb's place. */
function cellWords(cell: LoggedCell, lang: Lang): CellWords {
  const { index, term, kind, isCommitted } = cell;
  const messages = PICTURE_MESSAGES[lang];
  const name = entryLabel(cell, RAFT_MESSAGES[lang].noOp);
  return {
    verb: [messages.term(term), REGISTER_MESSAGES[lang].shortTerm(term)],
    glyph: null,
    name: kind === "config" ? shortChange(name) : name,
    term,
    namesTerm: false,
    outcome: null,
    label: messages.entry(index, name, term, isCommitted ? messages.committed : messages.uncommitted),
  };
}
