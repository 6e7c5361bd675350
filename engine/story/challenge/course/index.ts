/** The files of the course's challenges, by id. `course.ts` gives them their places. */
import blindRelease from "./blind-release.json" with { type: "json" };
import checkThenSet from "./check-then-set.json" with { type: "json" };
import fenceBoth from "./fence-both.json" with { type: "json" };
import fencingGap from "./fencing-gap.json" with { type: "json" };
import leaderless from "./leaderless.json" with { type: "json" };
import loseAWrite from "./lose-a-write.json" with { type: "json" };
import loseAnUpdate from "./lose-an-update.json" with { type: "json" };
import noExpiry from "./no-expiry.json" with { type: "json" };
import oldValue from "./old-value.json" with { type: "json" };
import outliveTheTtl from "./outlive-the-ttl.json" with { type: "json" };
import readTooEarly from "./read-too-early.json" with { type: "json" };
import redissonTwoHolders from "./redisson-two-holders.json" with { type: "json" };
import stageFigure8 from "./stage-figure-8.json" with { type: "json" };
import stopInTime from "./stop-in-time.json" with { type: "json" };
import twoLeaders from "./two-leaders.json" with { type: "json" };
import twoPods from "./two-pods.json" with { type: "json" };

/** `app/shared/challenge` reads them like any other file. The course needs only these fields. */
interface ChallengeFile {
  readonly kind: string;
  readonly title: readonly string[];
  readonly task: readonly string[];
}

export const CHALLENGE_FILES: ReadonlyMap<string, ChallengeFile> = new Map<string, ChallengeFile>([
  ["leaderless", leaderless],
  ["lose-a-write", loseAWrite],
  ["two-leaders", twoLeaders],
  ["stage-figure-8", stageFigure8],
  ["read-too-early", readTooEarly],
  ["old-value", oldValue],
  ["outlive-the-ttl", outliveTheTtl],
  ["lose-an-update", loseAnUpdate],
  ["fencing-gap", fencingGap],
  ["stop-in-time", stopInTime],
  ["no-expiry", noExpiry],
  ["check-then-set", checkThenSet],
  ["blind-release", blindRelease],
  ["fence-both", fenceBoth],
  ["redisson-two-holders", redissonTwoHolders],
  ["two-pods", twoPods],
]);
