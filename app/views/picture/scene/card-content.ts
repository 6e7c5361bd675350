/** What each client's card says: one sentence, its token, its fault, and a stamp while somebody's belief is wrong. */
import { clientName, isDown, type LabClientView, type LabView, linked, SECOND } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { namer } from "../../../shared/view/facts.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { type ClientRow, clientRows, hasLock, isObserver, watchesOrphan } from "../../stage/lock/card-model.ts";
import type { Belief } from "../../stage/lock/model.ts";
import { termsOf } from "../../stage/lock/terms.ts";
import type { ClientModel } from "../model/client-model.ts";
import { lostMember, pausedServer } from "../model/connections.ts";
import { doingText } from "../model/next-request.ts";
import type { Lanes, StackModel } from "../model/stack-model.ts";
import { PICTURE_MESSAGES } from "./messages.ts";
import type { Wordings } from "../marks/text-fit.ts";

export interface CardContent extends ClientModel {
  readonly name: string;
  readonly says: Wordings;
  readonly isIdle: boolean;
  /** It believes that it holds the lock, rightly or not. */
  readonly hasPadlock: boolean;
  /** Null until fencing matters. */
  readonly token: string | null;
  readonly fault: Wordings | null;
  readonly isPaused: boolean;
  /** Its stamp says whether it has the lock. */
  readonly isJudged: boolean;
  readonly stamp: { readonly isTrue: boolean; readonly wordings: Wordings } | null;
  /** All that the card has no room for. */
  readonly description: string;
}

export function cardContents(
  view: Mirror,
  lab: LabView,
  { cards, lanes }: StackModel,
  lang: Lang,
  showsFencing: boolean,
): CardContent[] {
  const messages = PICTURE_MESSAGES[lang];
  const isAnybodyWrong = cards.some(({ card }) => card.isTrue === false);
  const rows = clientRows(lab);
  return cards.flatMap((model): CardContent | [] => {
    const row = rows.find(({ client }) => client.id === model.id);
    if (row === undefined) return [];
    const { client } = row;
    const [, truth] = model.card.text;
    const { belief, isTrue } = model.card;
    const hasPadlock = hasLock(lab) && isTrue !== undefined;
    const isIdle = (client.shownState ?? client.state) === "not-started" && !isDown(client.liveness);
    const isJudged = hasPadlock && isAnybodyWrong;
    const stamp = (): CardContent["stamp"] => {
      if (isJudged) return { isTrue, wordings: model.denial ?? verdictOf(view, lab, client, isTrue, lang) };
      if (isTrue === false) return { isTrue, wordings: [truth, messages.no] };
      const { trouble } = model;
      // An observer claims nothing about itself, but what it sees can be wrong.
      if (isObserver(client.program) && client.state === "waiting" && truth !== "" && trouble.length === 0)
        return { isTrue: false, wordings: [truth, messages.mistaken] };
      return trouble.length === 0 ? null : { isTrue: false, wordings: [...trouble, messages.stuck] };
    };
    return {
      ...model,
      name: clientName(model.id),
      says: isIdle ? [messages.notStarted] : [belief.words, ...shorterThan(belief, lab, row, lang)],
      isIdle,
      hasPadlock,
      token: hasPadlock && showsFencing ? client.token : null,
      fault: faultOf(view, lanes, client, lang),
      isPaused: client.liveness === "paused",
      isJudged,
      stamp: stamp(),
      description: [model.where, truth, doingText(model.doing, lang)].filter(Boolean).join(" · "),
    };
  });
}

function shorterThan({ is }: Belief, lab: LabView, row: ClientRow, lang: Lang): Wordings {
  const messages = PICTURE_MESSAGES[lang];
  const { client, watches } = row;
  if (watches !== null && lab.goal === "lock" && client.state === "waiting" && !isDown(client.liveness))
    return watchesOrphan(lab, row)
      ? messages.waitsForOrphan(clientName(watches), termsOf(lab, lang).entry)
      : messages.waitsFor(clientName(watches));
  const short: Partial<Record<Belief["is"], Wordings>> = messages.shortSays;
  // Most short forms speak of a lock, so they do not suit an election or a registry.
  return (lab.goal === "lock" || is === "done" ? short[is] : undefined) ?? [];
}

function faultOf(view: Mirror, lanes: Lanes, { id, liveness }: LabClientView, lang: Lang): Wordings | null {
  const messages = PICTURE_MESSAGES[lang];
  if (isDown(liveness)) return null;
  if (liveness === "paused") return messages.paused;
  const reached = [...view.members.values()].filter((member) => linked(view.cuts, id, member.id));
  const hasWayIn = reached.length === view.members.size || reached.some((member) => lanes.canServe(member.id));
  const lost = lostMember(view, id);
  const paused = pausedServer(view, id);
  const name = namer(view, "short");
  if (hasWayIn && paused !== undefined) return messages.serverPaused(paused);
  if (hasWayIn) return lost === undefined ? null : messages.disconnected(name(lost));
  const up = reached.flatMap((member) => (isDown(member.liveness) ? [] : name(member.id)));
  return up.length === 0 ? messages.cutOff : messages.reachesOnly(up.join(", "));
}

/** Answers a client that says that it has the lock. */
function verdictOf({ at }: Mirror, lab: LabView, { id, loss }: LabClientView, isTrue: boolean, lang: Lang): Wordings {
  const messages = PICTURE_MESSAGES[lang];
  if (isTrue) {
    const left = (lab.queue.find(({ client }) => client === id)?.expiresAt ?? at) - at;
    return [...(left > 0 ? [messages.yesFor(Math.max(1, Math.round(left / SECOND)))] : []), messages.yes];
  }
  return loss?.ending === "expired" ? messages.expired(Math.floor((at - loss.at) / SECOND)) : [messages.no];
}
