/** The headline of Raft's own picture. The steps under it say what a request does, so the title is about the cluster. */
import { causeAt, causeWords, explainsStall, PAST } from "../../../../engine/api/incidents.ts";
import type { Language } from "../../../i18n/language.ts";
import { defineMessages, inLang } from "../../../i18n/messages.ts";
import { formatRoughSpan } from "../../../i18n/span.ts";
import { lastActionAt } from "../../../shared/view/last-action.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { accountFor, clusterOf, confPlaceOf, namer } from "../../../shared/view/facts.ts";
import { describeUncommitted } from "../../stage/raft/uncommitted.ts";
import { isCommitted } from "../model/chain.ts";
import { splitVoteOf } from "../systems/raft/split-vote.ts";
import { REGISTER_MESSAGES } from "../systems/register/messages.ts";
import type { HeadlineOf } from "./choose.ts";
import { headline } from "./cluster-status.ts";
import { headlineDetails } from "./cluster-text.ts";
import { raftTitle } from "./raft-title.ts";
import { describeViolation } from "./violation.ts";

const MESSAGES = defineMessages({
  en: { stalled: (time: string) => `no write could commit for ${time}` },
  zh: { stalled: (time) => `写入曾有 ${time} 无法提交` },
});

/** The cause and the length of the last stall, from its end until the user's next fault or request. */
function stallText(view: Mirror, language: Language): string | null {
  const { from = 0, to = null } = [...view.cost.stalls.values()].at(-1) ?? {};
  const askedAt = [...view.clients.values()].map(({ requests }) => requests.at(-1)?.askedAt ?? 0);
  if (to === null || Math.max(lastActionAt(view), ...askedAt) > to) return null;
  const change = [...view.cost.leaderChanges.values()].findLast(({ at }) => at >= from);
  const cause = change && causeAt(view.cost.causes.values(), change.at, change.process);
  const words =
    cause && explainsStall(accountFor(view), cause, { from, to }) && causeWords(cause, PAST, namer(view, "title"));
  const stalled = MESSAGES[language.lang].stalled(formatRoughSpan(language, to - from));
  return words ? `${inLang(words, language.lang)} · ${stalled}` : stalled;
}

export const registerHeadline: HeadlineOf = (view, language, { chain } = {}) => {
  const head = headline(clusterOf(view));
  const title = raftTitle(language, view, head, null);
  if (view.violation !== null) return { title, detail: describeViolation(language, view.violation), topic: "alarm" };
  // A removed member's vote for itself would make an open election look decided.
  const hasOutsider = [...view.members.values()].some(
    ({ id, role }) => role === "candidate" && confPlaceOf(id)(view) === "outside",
  );
  const split = view.status.leader === null && view.status.hasQuorum && !hasOutsider ? splitVoteOf(view) : null;
  const entries = [...(view.register?.entries.values() ?? [])];
  // The only member that knew of a commit may restart without that knowledge. The entry is still committed.
  const commit = Math.max(head.commit, entries.findLast(isCommitted)?.index ?? 0);
  // Beside the steps of one write, a sentence about another would seem to describe it.
  const told = chain?.kind === "write" ? entries.filter((entry) => entry === chain.entry) : entries;
  const open = told.flatMap((entry) => (isCommitted(entry) ? [] : entry.index));
  return {
    title: split === null ? title : REGISTER_MESSAGES[language.lang][split.isOver ? "wasSplit" : "split"](split.needed),
    detail: [
      headlineDetails(language, { ...head, commit }),
      chain === null && stallText(view, language),
      describeUncommitted(language, view, open, chain?.kind === "write" ? chain.entry?.term : undefined),
    ]
      .filter(Boolean)
      .join(" · "),
  };
};
