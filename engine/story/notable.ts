/** Chooses the events of a run that deserve a caption. */
import type { Micros } from "../base/units.ts";
import { type Account, nameIn } from "../trace/account.ts";
import { narrate } from "./narrator/narrate.ts";
import type { Narration } from "./narrator/narration.ts";
import type { Replay, TimeSpan } from "./replay.ts";
import type { Localized } from "./story.ts";

export interface NotableEvent {
  readonly at: Micros;
  readonly heading: Localized;
  readonly text?: Localized | undefined;
  /** One of `highlightsOf(replay)`. */
  readonly highlight?: string;
  /** The event is the loss or the return of a site. */
  readonly isOfSite?: true;
  readonly rank: NonNullable<Narration["rank"]>;
}

/** When there are too many events, the first ranks are kept. */
export const RANKS: readonly NotableEvent["rank"][] = ["violation", "fault", "change", "routine"];

/** The events in the span in order of time, at most one per instant. */
export function notableEvents(
  { account, broken }: Pick<Replay, "account" | "broken">,
  { from, to }: TimeSpan,
  limit: number,
): NotableEvent[] {
  const heading: Localized = ["A Raft invariant is violated.", "Raft 的一条不变式被破坏了。"];
  const ranked = [
    ...(broken === undefined ? [] : [{ at: broken.at, heading, rank: "violation" } as const]),
    ...captionsOf(account),
  ]
    .filter(({ at }) => from < at && at <= to)
    .toSorted((a, b) => RANKS.indexOf(a.rank) - RANKS.indexOf(b.rank) || a.at - b.at);
  const byTime = new Map<Micros, NotableEvent>();
  for (const event of ranked) if (byTime.size < limit && !byTime.has(event.at)) byTime.set(event.at, event);
  return [...byTime.values()].toSorted((a, b) => a.at - b.at);
}

function captionsOf(account: Account): NotableEvent[] {
  const isLab = account.subject !== "register" && account.subject !== "store";
  return account.events.flatMap((event) => {
    const { title: heading, text, rank, highlight: part } = narrate(event, account) ?? {};
    const { at, process } = event;
    // A highlight is stored, so it has a member's id and not its name.
    const server = account.servers.find((id) => id === process);
    const highlight = part ?? server ?? (isLab && process !== null ? nameIn(account, process) : undefined);
    return heading === undefined || rank === undefined
      ? []
      : {
          at,
          heading,
          text,
          rank,
          ...(highlight && { highlight }),
          ...(event.what.startsWith("site-") && { isOfSite: true }),
        };
  });
}

/** The spans from the first request for votes to the election that follows. */
export function electionsIn({ account: { spans } }: Replay): TimeSpan[] {
  return spans.flatMap(({ kind, process, term, from: to, began }) => {
    const asked = spans.find((span) => span.kind === "candidate" && span.process === process && span.term === term);
    return kind === "leader" && asked?.ended === began ? { from: asked.from, to } : [];
  });
}
