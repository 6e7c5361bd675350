/** Suggests the "Why?" questions that apply to a run. */
import type { Micros } from "../base/units.ts";
import { spansAt } from "../trace/account.ts";
import type { AnswerPhrase, Question } from "./answer.ts";
import { refusalTitle } from "./elections.ts";
import { entryLostBy, entryLostInViolation } from "./entries.ts";
import { expiryTitle, grantAt, writeBefore } from "./locks.ts";
import type { ChartReader } from "./reader.ts";

export interface SuggestedQuestion {
  readonly title: AnswerPhrase;
  readonly question: Question;
}

/**
 * One question per kind, most severe first: about the latest occurrence from `since` to `now`, or else the next.
 * A question in the present tense is offered only while its state lasts.
 */
export function suggestionsAt(reader: ChartReader, now: Micros, since: Micros = 0): SuggestedQuestion[] {
  const { bands, account, grants, notes, timers, violation } = reader.chart;
  const near = <Item>(items: readonly Item[], atOf: (item: Item) => Micros): Item | undefined =>
    items.findLast((item) => atOf(item) <= now && atOf(item) >= since) ?? items.find((item) => atOf(item) > now);
  const noted = (what: string) =>
    near(
      notes.filter((note) => note.what === what),
      ({ at }) => at,
    );
  const of = (event: number, at: Micros, title: AnswerPhrase): SuggestedQuestion => ({
    title,
    question: { about: "event", event, at },
  });

  const late = near(
    account.writes.filter(({ fate }) => fate !== "accepted"),
    ({ at }) => at,
  );
  const expired = near(
    grants.filter((grant) => grant.ending === "expired" && grant.lane >= 0),
    ({ to }) => to,
  );
  const [cut, refusal, resigned] = [noted("truncated"), noted("vote-refused"), noted("stepped-down")];
  const leadership = near(
    bands.filter(({ kind }) => kind === "leader"),
    ({ from }) => from,
  );
  const belief = reader.bandsAt(now, "holder").at(-1);
  const replaced = spansAt(account, now, "replaced").map(({ process }) => reader.laneOf(process));
  const primary = reader.bandsAt(now, "primary").findLast(({ lane }) => !replaced.includes(lane));
  const victim = late && writeBefore(reader, late);
  const forgotten = entryLostInViolation(reader);
  const lost = !forgotten && cut && entryLostBy(reader, cut.event);
  const offers: (SuggestedQuestion | false | undefined)[] = [
    violation !== null && {
      title: forgotten ? { kind: "whyLeaderLacks", entry: forgotten.label } : { kind: "whyViolation" },
      question: { about: "breach" },
    },
    late &&
      victim &&
      of(
        late.event,
        late.at,
        late.fate === "stale"
          ? { kind: "whyUpdateLost", who: victim.client }
          : { kind: "whyWriteRefused", who: late.client },
      ),
    lost && of(lost.ended, lost.to, { kind: "whyEntryLost", entry: lost.label }),
    timers.size > 0 &&
      reader.bandsAt(now, "leader").length === 0 && {
        title: { kind: "whyNoLeader" },
        question: { about: "leader", at: now },
      },
    belief && {
      title: {
        kind: grantAt(reader, belief.lane, now) ? "whyHolds" : "whyBelieves",
        who: reader.id(belief.lane),
      },
      question: { about: "process", id: reader.id(belief.lane), at: now },
    },
    expired && {
      title: expiryTitle(reader, expired),
      question: { about: "expiry", at: expired.to, name: expired.identity ?? "" },
    },
    leadership &&
      of(leadership.began, leadership.from, {
        kind: account.isEnsemble ? "whyLeads" : "whyWon",
        who: reader.id(leadership.lane),
        term: leadership.term ?? 0,
      }),
    primary &&
      primary.from > 0 &&
      of(primary.began, primary.from, { kind: "whyPrimary", who: reader.id(primary.lane) }),
    refusal && !account.isEnsemble && of(refusal.event, refusal.at, refusalTitle(refusal)),
    resigned && of(resigned.event, resigned.at, { kind: "whySteppedDown", who: resigned.process ?? "" }),
  ];
  return offers.filter((offer) => typeof offer === "object");
}
