/** A write that lost an update, or that fencing refused, with the reads and writes that led to it. */
import { clientName, type Micros, type ResourceView, type ResourceWrite, SECOND } from "../../../../engine/index.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { lastAction } from "../../../shared/view/last-action.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";

const MESSAGES = defineMessages({
  en: {
    reads: (value: number | null) => (value === null ? "is refused a read" : `reads ${value}`),
    writes: (value: number | undefined) => (value === undefined ? "writes" : `writes ${value}`),
    fates: { lost: "lost", stale: "stale", refused: "refused" },
    outdated: "outdated",
    shouldBe: (expected: number) => `It should be ${expected}.`,
    lost: "An update is lost.",
    safe: "This write changed nothing.",
    overwrites: (who: string, what: string) => `${who} ${what} over it`,
    refused: (who: string) => `${who}’s write is refused`,
  },
  zh: {
    reads: (value) => (value === null ? "读取被拒绝" : `读到 ${value}`),
    writes: (value) => (value === undefined ? "写入" : `写入 ${value}`),
    fates: { lost: "丢失", stale: "过期", refused: "被拒绝" },
    outdated: "已过时",
    shouldBe: (expected) => `本应是 ${expected}。`,
    lost: "丢失了一次更新。",
    safe: "这次写入没有生效。",
    overwrites: (who, what) => `${who} ${what}，覆盖了它`,
    refused: (who) => `${who} 的写入被拒绝`,
  },
});

export interface IncidentRow {
  readonly event: number;
  readonly who: string;
  readonly what: string;
  readonly token: string | null;
  readonly fate: keyof typeof MESSAGES.en.fates | null;
  readonly fateText: string;
  /** The row as a numbered step. */
  readonly step: string;
}

export interface Incident {
  readonly write: ResourceWrite;
  /** Oldest first. The last is the write itself. */
  readonly rows: readonly IncidentRow[];
  /** The counter's value after that write, or the letter of the file's writer. */
  readonly value: string;
  readonly verdict: string;
}

export const CARD_STAYS: Micros = 4 * SECOND;

/** Whether its card is open by itself. The card covers the logs, so the user's next fault closes it. */
export function isFresh(incident: Incident | null, view: Mirror): boolean {
  if (incident === null) return false;
  const { at, event } = incident.write;
  return view.at < at + CARD_STAYS && (lastAction(view)?.event ?? 0) < event;
}

/** The latest one that the view still has. */
export function incidentOf({ writes, counter }: ResourceView, lang: Lang): Incident | null {
  const messages = MESSAGES[lang];
  const write = writes.findLast(({ fate }) => fate !== "accepted");
  if (write === undefined) return null;
  const isStale = write.fate === "stale";
  const readBefore = ({ client, event }: ResourceWrite) =>
    counter?.reads.findLast((read) => read.client === client && read.event < event);
  const ownRead = readBefore(write);
  const last = writes.findLast(({ fate, event }) => fate !== "refused" && event < write.event);
  const other = last && last.client !== write.client && last.event > (ownRead?.event ?? 0) ? last : undefined;
  // With fenced reads, a rival's read alone shuts a writer out.
  const otherRead = other
    ? readBefore(other)
    : counter?.reads.findLast(({ event, client }) => event < write.event && client !== write.client);
  const rowOf = (
    { event, client, token }: Pick<ResourceWrite, "event" | "client" | "token">,
    what: string,
    fate: IncidentRow["fate"],
  ): IncidentRow => {
    const who = clientName(client);
    const step =
      fate === "stale" ? messages.overwrites(who, what) : fate === "refused" ? messages.refused(who) : `${who} ${what}`;
    // The rightful holder's increment is outdated too, if a stale holder has written since its read.
    const fateText = fate === "stale" && counter ? messages.outdated : fate === null ? "" : messages.fates[fate];
    return { event, who, what, token, fate, fateText, step };
  };
  const wanted = write.count?.value ?? (typeof ownRead?.value === "number" ? ownRead.value + 1 : undefined);
  const rows = [
    ...[ownRead, otherRead].flatMap((read) => (read ? rowOf(read, messages.reads(read.value), null) : [])),
    ...(other ? [rowOf(other, messages.writes(other.count?.value), isStale ? "lost" : null)] : []),
    rowOf(write, messages.writes(wanted), isStale ? "stale" : "refused"),
  ].sort((a, b) => a.event - b.event);
  const standing = isStale ? write : last;
  const value = counter ? String(standing?.count?.value ?? 0) : standing ? clientName(standing.client) : "–";
  const harm = write.count ? messages.shouldBe(write.count.expected) : messages.lost;
  return { write, rows, value, verdict: isStale ? harm : messages.safe };
}
