/** Cases for the Redis token lock: a clean release, a lost response, and a power cut. */
import { MS, SECOND } from "../../../../base/units.ts";
import { A, B, labOf, who } from "../../../cases/parts.ts";
import { holderEnds, lostAnswer, powerCut } from "../../../cases/plots.ts";
import type { LabCase } from "../../../case.ts";

const REDIS = { ttl: 10 * SECOND, beatFirst: null, retry: 200 * MS };
const LASTING = { ttl: 30 * SECOND, beatFirst: null, retry: SECOND / 5, work: 20 * SECOND };

function redisPowerCut(durable: boolean): LabCase {
  const lab = labOf("redis-token", "published", [who(0), who(1)], LASTING, { servers: 1, setup: { durable } });
  return {
    id: durable ? "power-cut-redis-durable" : "power-cut-redis",
    lab,
    seed: 1,
    steps: powerCut(lab),
    endsAt: 30,
    expect: durable
      ? [
          { type: "loses", client: A, within: [20, 20.1] },
          { type: "believes", client: B, within: [20, 20.3] },
          { type: "without-holder", within: [0, 0.3] },
          { type: "holders", clients: [A, B] },
          { type: "no-overlap" },
        ]
      : [
          { type: "believes", client: B, within: [10, 10.7] },
          { type: "overlap", clients: [A, B], from: [10, 10.7], to: [20, 20.3], why: "forgotten" },
        ],
  };
}

export const CASES: readonly LabCase[] = [
  holderEnds({
    name: "redis-token",
    system: "redis-token",
    variant: "published",
    servers: 1,
    params: REDIS,
    poll: 0.25,
  }),
  {
    // A is blocked by its own token until that expires.
    id: "lost-reply-redis",
    lab: labOf("redis-token", "published", [who(0), who(1)], REDIS, { servers: 1 }),
    seed: 1,
    steps: [lostAnswer("SET")],
    endsAt: 25,
    expect: [
      { type: "loses", client: A, within: [10, 10.1] },
      { type: "without-holder", within: [0, 0.3] },
      { type: "no-overlap" },
    ],
  },
  redisPowerCut(false),
  redisPowerCut(true),
];
