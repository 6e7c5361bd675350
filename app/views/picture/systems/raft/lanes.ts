/** The lanes of servers that keep a Raft log. */
import { nameOf, placeIn, type ProcessId } from "../../../../../engine/index.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import type { Language } from "../../../../i18n/language.ts";
import { lacksQuorum, laneIds } from "../../../../shared/view/facts.ts";
import { missedHeartbeat } from "../../../../shared/view/heartbeat.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import type { LinkState, LogContent, MemberContent } from "../../model/content.ts";
import { FAULT_WORDS } from "../../scene/fault-messages.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import type { Lanes } from "../../model/stack-model.ts";
import { type CellWords, logContents, type LoggedCell } from "./cell-content.ts";
import { withLag } from "./lag.ts";
import { memberContents } from "./member-content.ts";

export function raftLanes(view: Mirror, language: Language, wordsOf: (cell: LoggedCell) => CellWords): Lanes {
  const messages = PICTURE_MESSAGES[language.lang];
  return {
    title: [messages.raft],
    about: messages.raftAbout,
    legend: { of: "bar", text: messages.committed },
    last: Math.max(0, ...Array.from(view.members.values(), ({ lastIndex }) => lastIndex)),
    members: (chain) => memberContents(view, chain, language.lang),
    logs: (first, columns) => [
      ...logContents(view, first, columns, language, wordsOf).map((log) => withLag(log, view, language.lang)),
      ...laneIds(view)
        .slice(view.memberIds.length)
        .map((id) => unstartedLog(view, id, language.lang)),
    ],
    turnout: view.turnout,
    link: (sender, receiver) => directed(view, sender, receiver),
    canServe(id) {
      const member = view.members.get(id);
      return member?.liveness === "running" && !lacksQuorum(view, member);
    },
  };
}

function unstartedLog(view: Mirror, id: ProcessId, lang: Lang): LogContent {
  const isLearner = view.membership.some((place) => place.id === id && place.is === "learner");
  const note = FAULT_WORDS[lang][isLearner ? "unstartedLearner" : "unstartedVoter"];
  return {
    id,
    label: PICTURE_MESSAGES[lang].logOf(nameOf(view, id)),
    cells: [],
    snapshot: 0,
    filled: 0,
    barAt: null,
    note,
  };
}

function directed(view: Mirror, sender: MemberContent, receiver: MemberContent): LinkState | null {
  const ends = { from: sender.id, to: receiver.id };
  if (sender.look === "leader" || sender.look === "isolated") {
    const { conf } = view.members.get(sender.id) ?? {};
    if (conf && placeIn(conf, receiver.id) === "outside") return null;
    if (sender.sync?.isSilent) return { ...ends, look: "silent" };
    const { leader, timer, liveness } = view.members.get(receiver.id) ?? {};
    const isFresh = timer?.kind === "election" && view.at - timer.setAt < missedHeartbeat(view.timing);
    return { ...ends, look: "leads", hasHeartbeats: leader === sender.id && liveness === "running" && isFresh };
  }
  if (sender.look !== "candidate") return null;
  const vote = sender.candidacy?.votes[receiver.id];
  if (vote?.answer !== "granted") return { ...ends, look: "asks" };
  return { from: receiver.id, to: sender.id, look: "votes", hasTick: vote.counted };
}
