/** A replay's lanes, with the wake-ups and lost messages of its programs. The site's first story needs no others. */
import type { Micros } from "../../../../engine/index.ts";
import { CARDS_MAX, type Replay } from "../../../../engine/api/replay.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { markAt } from "../../stage/timeline/bands.ts";
import { lanesOf, type TimelineLane, withMarks } from "../../stage/timeline/lanes.ts";

/** A story may rest on the replay's last instant, so a band that is still open must include that instant. */
export const openBandsEnd = ({ endsAt }: Replay): Micros => endsAt + 1;

export function programLanes(replay: Replay, lang: Lang): TimelineLane[] {
  const { account, programs } = replay;
  const lanes = withMarks(lanesOf(account, openBandsEnd(replay), lang), (of) => {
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
