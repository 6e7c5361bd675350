/** A replay's lanes, with the wake-ups and lost messages of its programs. The site's first story needs no others. */
import { CARDS_MAX, type Replay } from "../../../../engine/replay.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { markAt } from "../../stage/timeline/bands.ts";
import { lanesOf, type TimelineLane, withMarks } from "../../stage/timeline/lanes.ts";

export function programLanes({ account, endsAt, programs }: Replay, lang: Lang): TimelineLane[] {
  const lanes = withMarks(lanesOf(account, endsAt, lang), (of) => {
    const { wire = [], notifiedAt = [], observedVariable } = programs.find(({ id }) => id === of) ?? {};
    // With two clients it is obvious who is woken, and an observer's lane already shows what it learned.
    const wakeUps = programs.length > 2 && observedVariable === null ? [...new Set(notifiedAt)] : [];
    return [
      ...wire.flatMap(({ lost, at }) => (lost ? markAt("failure", at) : [])),
      ...wakeUps.map((at) => markAt("signal", at)),
    ];
  });
  if (programs.length <= CARDS_MAX) return lanes;
  return lanes.filter(({ of }) => of !== "file").map((lane) => ({ ...lane, thin: lane.main }));
}
