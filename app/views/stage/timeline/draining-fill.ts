import type { LeaseSpan } from "../../../../engine/index.ts";
import type { Fill } from "../../../shared/draw/lanes.ts";

/** A lease's remaining time, as a fraction. It stays full while no leader counts it down. */
export function drainingFill(countdowns: LeaseSpan["countdowns"]): Fill {
  return {
    levelAt: (at) => {
      const countdown = countdowns.findLast((each) => each.at <= at);
      return countdown?.left ? Math.max(0, 1 - (at - countdown.at) / countdown.left) : 1;
    },
    breaks: countdowns.flatMap(({ at, left }) => [at, at + (left ?? 0)]),
  };
}
