/** What the protocol reads from a live run. Instants are the run's own. */
import type { Micros } from "../../../engine/index.ts";
import type { CaseOutcome } from "../../../engine/outcomes.ts";
import type { Language } from "../../i18n/language.ts";
import { describeViolation } from "../../views/panels/violation.ts";
import { leaderOrPrimary } from "../store/leader.ts";
import type { Mirror } from "../store/mirror.ts";
import { committedOf } from "../../pages/embed/events.ts";
import type { Facts } from "../../pages/embed/show.ts";

export function factsIn(view: Mirror, at: Micros, language: Language): Facts {
  const { lab, leaderships, violation } = view;
  const lasts = ({ from, to }: { readonly from: Micros; readonly to: Micros | null }) =>
    from <= at && at < (to ?? at + 1);
  const leadership = leaderships.findLast(lasts);
  const primary = leaderOrPrimary(view) === null ? undefined : lab?.primaries.findLast(lasts);
  return {
    leader: { id: leadership?.leader ?? primary?.server ?? null, term: leadership?.term ?? null },
    lock: lab && {
      holds: lab.held.findLast(lasts)?.client ?? null,
      believes: lab.believed
        .filter((hold) => lasts(hold) && hold.otherLock !== true)
        .flatMap(({ client }) => client ?? []),
    },
    committed: committedOf(view.members.values()),
    broken:
      violation === null || violation.at > at
        ? null
        : { rule: violation.rule, why: describeViolation(language, violation) },
  };
}

export function instantsIn({ leaderships, lab }: Mirror): Micros[] {
  const spans = [...leaderships, ...(lab === null ? [] : [...lab.primaries, ...lab.held, ...lab.believed])];
  return spans.flatMap(({ from, to }) => [from, to ?? from]).toSorted((a, b) => a - b);
}

/** When two first believe that they hold the lock, from the story's start. */
export function overlapIn({ seen }: CaseOutcome): Micros | undefined {
  const beliefs = ("lanes" in seen ? seen.lanes : []).flatMap(({ bands }) =>
    bands.filter(({ kind }) => kind === "holds" || kind === "wrong"),
  );
  const isShared = (at: Micros): boolean => beliefs.filter(({ from, to }) => from <= at && at < to).length > 1;
  return beliefs
    .map(({ from }) => from)
    .toSorted((a, b) => a - b)
    .find(isShared);
}
