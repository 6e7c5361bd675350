/**
 * A solution's moves fit only the run that they were made in. Before a change to a challenge's start, actions, goals
 * or limits, copy its file here, so that the links which students have handed in keep their verdicts.
 */
import { CHALLENGE_FILES } from "./index.ts";
import blindRelease from "./revision-1/blind-release.json" with { type: "json" };
import checkThenSet from "./revision-1/check-then-set.json" with { type: "json" };
import fenceBoth from "./revision-1/fence-both.json" with { type: "json" };
import leaderless from "./revision-1/leaderless.json" with { type: "json" };
import loseAWrite from "./revision-1/lose-a-write.json" with { type: "json" };
import noExpiry from "./revision-1/no-expiry.json" with { type: "json" };
import oldValue from "./revision-1/old-value.json" with { type: "json" };
import outliveTheTtl from "./revision-1/outlive-the-ttl.json" with { type: "json" };
import stageFigure8 from "./revision-1/stage-figure-8.json" with { type: "json" };
import twoLeaders from "./revision-1/two-leaders.json" with { type: "json" };

const EARLIER_FILES = new Map<string, readonly object[]>([
  ["blind-release", [blindRelease]],
  ["check-then-set", [checkThenSet]],
  ["fence-both", [fenceBoth]],
  ["leaderless", [leaderless]],
  ["lose-a-write", [loseAWrite]],
  ["no-expiry", [noExpiry]],
  ["old-value", [oldValue]],
  ["outlive-the-ttl", [outliveTheTtl]],
  ["stage-figure-8", [stageFigure8]],
  ["two-leaders", [twoLeaders]],
]);

/** Every file that a challenge of the course has had. Revision 1 comes first, and the current one last. */
export function revisionsOf(id: string): object[] {
  const current = CHALLENGE_FILES.get(id);
  return current === undefined ? [] : [...(EARLIER_FILES.get(id) ?? []), current];
}
