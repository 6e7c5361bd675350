/** Heartbeats and empty appends belong to no cause, so they have no legs. Only a replay's list of messages has them. */
import type { Leg, LegKind } from "../../../../../engine/index.ts";
import type { Replay, ReplayMessage } from "../../../../../engine/api/replay.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { defineMessages } from "../../../../i18n/messages.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { type Hop, legsOf } from "../../model/hops.ts";
import type { TokenWords } from "../../model/content.ts";

export type LooseKind = keyof typeof LOOKS;

export const MESSAGE_NAMES = defineMessages({
  en: { heartbeat: "Heartbeat", append: "AppendEntries", "append-ok": "Stored", "append-refused": "No match" },
  zh: { heartbeat: "心跳", append: "AppendEntries", "append-ok": "已存下", "append-refused": "不匹配" },
});

/** Each travels as the kind of leg that the same message is when it has a cause. */
const LOOKS = {
  heartbeat: { kind: "check", look: "heartbeat", glyph: null },
  append: { kind: "copy", look: "cause", glyph: null },
  "append-ok": { kind: "ack", look: "cause", glyph: "tick" },
  "append-refused": { kind: "mismatch", look: "refusal", glyph: "cross" },
} as const satisfies Record<string, Omit<TokenWords, "text"> & { readonly kind: LegKind }>;

export const isLoose = (message: ReplayMessage): message is ReplayMessage & { readonly kind: LooseKind } =>
  message.kind in LOOKS;

/** The wanted messages that are on their way, and that no leg stands for. */
export function looseHops(replay: Replay, view: Mirror, lang: Lang, isWanted?: (one: ReplayMessage) => boolean): Hop[] {
  const legs = legsOf(view);
  return replay.messages.flatMap((message, i): Hop | [] => {
    if (!isLoose(message)) return [];
    const { from, to, duration, lost } = message;
    const { kind, ...look } = LOOKS[message.kind];
    const start = (replay.views?.origin ?? 0) + message.at;
    const stop = lost && ({ why: "lost", at: start + duration / 2 } as const);
    if (view.at < start || view.at >= (stop?.at ?? start + duration) || isWanted?.(message) === false) return [];
    const isOwn = (leg: Leg): boolean => leg.kind === kind && leg.from === from && leg.to === to && leg.start === start;
    if (legs.some(isOwn)) return [];
    return {
      // The ids of legs are positive.
      id: -1 - i,
      chain: -1,
      kind,
      start,
      end: start + duration,
      from: { is: "member", id: from },
      to: { is: "member", id: to },
      words: { ...look, text: MESSAGE_NAMES[lang][message.kind] },
      ...(stop && { stop }),
    };
  });
}
