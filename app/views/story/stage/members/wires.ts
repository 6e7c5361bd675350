/** Places the messages of a replay between opened members that stand in a row. */
import type { FlightKind } from "../../../../../engine/index.ts";
import { clampedRatio, type ServerSnapshot } from "../../../../../engine/api/replay.ts";
import type { Lang } from "../../../../i18n/lang.ts";
import { defineMessages } from "../../../../i18n/messages.ts";
import { linkBetween, type ReplayFrame, visibleMessages } from "../server-state.ts";

/** A gap between two members has room for about five letters. */
const MESSAGES = defineMessages({
  en: {
    forward: "fwd",
    entry: "entry",
    ack: "Ack",
    refusal: "No",
    vote: "vote",
    request: "↓ call",
    response: "↑ reply",
  },
  zh: {
    forward: "转发",
    entry: "条目",
    ack: "确认",
    refusal: "拒绝",
    vote: "投票",
    request: "↓ 请求",
    response: "↑ 响应",
  },
});

const LABELS: Partial<Record<FlightKind, keyof (typeof MESSAGES)[Lang]>> = {
  forward: "forward",
  "append-ok": "ack",
  "append-refused": "refusal",
  "pre-vote-request": "vote",
  "vote-request": "vote",
  "vote-granted": "vote",
  "vote-refused": "refusal",
};

export interface Packet {
  readonly isRightward: boolean;
  /** The position in the gap, from 0 at its left to 1 at its right. */
  readonly place: number;
  readonly label: string;
}

export interface Wire {
  readonly state: ReturnType<typeof linkBetween>;
  /** At most one in each direction. */
  readonly packets: readonly Packet[];
}

/** The wire in each gap of the row. A message between the outer members crosses one gap after the other. */
export function wiresOf(row: readonly ServerSnapshot[], moment: ReplayFrame, lang: Lang): Wire[] {
  const messages = MESSAGES[lang];
  const placeOf = (id: string): number => row.findIndex((server) => server.id === id);
  const packets = visibleMessages(moment).flatMap(({ kind, from, to, at, duration, carries }) => {
    const start = placeOf(from);
    const end = placeOf(to);
    if (start < 0 || end < 0) return [];
    const position = start + (end - start) * clampedRatio(moment.at - at, duration);
    const gap = Math.min(Math.floor(position), Math.max(start, end) - 1);
    const name = carries === undefined ? LABELS[kind] : "entry";
    return { gap, isRightward: start < end, place: position - gap, label: name === undefined ? "" : messages[name] };
  });
  return row.slice(1).map((right, gap) => ({
    state: linkBetween(row[gap] ?? right, right, moment),
    packets: [true, false].flatMap((isRightward) => {
      const own = packets.filter((packet) => packet.gap === gap && packet.isRightward === isRightward);
      return own.find(({ label }) => label !== "") ?? own.slice(0, 1);
    }),
  }));
}

/** The label of a client's message that is on its way to or from the member. Empty if there is none. */
export function clientTraffic({ id }: ServerSnapshot, moment: ReplayFrame, lang: Lang): string {
  const kind = visibleMessages(moment).findLast(
    (sent) => (sent.kind === "request" && sent.to === id) || (sent.kind === "response" && sent.from === id),
  )?.kind;
  return kind === "request" || kind === "response" ? MESSAGES[lang][kind] : "";
}
