/** Cases for etcd's election. */
import { SECOND } from "../../../../base/units.ts";
import type { LabClientSpec, LabConfig } from "../../../config.ts";
import type { LockParams } from "../../../program.ts";
import { A, at, B, C, D, labOf, LONG, SERVERS, who } from "../../../cases/parts.ts";
import type { LabCase } from "../../../case.ts";

const ELECTION = { ttl: 10 * SECOND, beatFirst: 0, beatEvery: 3_333_333, work: 40 * SECOND };

function lab(variant: string, lock: string, clients: readonly LabClientSpec[], params: Partial<LockParams>): LabConfig {
  return labOf("etcd-election", variant, clients, params, { lock });
}

function expired(variant: "published" | "mended"): LabCase {
  const clients = [
    who(0, { work: 20 * SECOND }),
    who(0.1, { ttl: 5 * SECOND, beatFirst: null, writes: [500_000], work: 2 * SECOND }),
    who(0.2, { writes: [0] }),
  ];
  return {
    id: `election-expired-${variant}`,
    lab: { ...lab(variant, "leader", clients, { ...ELECTION, ttl: 60 * SECOND }), fenced: true },
    seed: 1,
    steps: [],
    endsAt: 25,
    expect:
      variant === "published"
        ? [
            { type: "overlap", clients: [B, C], from: [20, 20.4] },
            { type: "refused", client: B, count: 1 },
            { type: "lost-updates", count: 0 },
          ]
        : [
            { type: "never-believes", client: B },
            { type: "state", client: B, state: "gave-up" },
            { type: "believes", client: C, within: [20, 20.4] },
            { type: "no-overlap" },
          ],
  };
}

const LINK = { lossPerMillion: 0, duplicatePerMillion: 0, reorderPerMillion: 0 };
const LATE = { ttl: 10 * SECOND, beatFirst: 0, beatEvery: 3_333_333, ...LONG };

/** From 3 s on, A's messages take eight seconds, so each renewal arrives after the lease has expired. */
function lateRenewal(ownDeadline: boolean): LabCase {
  const clients = [who(0, { ownDeadline }), who(0.1)];
  const slow = { ...LINK, latencyMin: 8 * SECOND, latencyMax: 8 * SECOND };
  return {
    id: ownDeadline ? "late-renewal-mended" : "late-renewal",
    lab: labOf("etcd-election", "published", clients, { ...LATE, lock: "leader" }, { lock: "leader" }),
    seed: 1,
    steps: SERVERS.map((to) => at(3, { type: "link", link: { from: A, to }, quality: slow })),
    endsAt: 45,
    expect: [
      { type: "believes", client: B, within: [10, 11.2] },
      ...(ownDeadline
        ? ([{ type: "stops", client: A, within: [10, 10.1] }, { type: "no-overlap" }] as const)
        : ([{ type: "overlap", clients: [A, B], from: [10, 11.2], to: [40, 40.3], why: "lease-ended" }] as const)),
    ],
  };
}

export const CASES: readonly LabCase[] = [
  {
    id: "election-leader-dies",
    lab: lab("published", "leader", [who(0), who(0.1), who(0.2), { ...who(0.5), variant: "observer" }], ELECTION),
    seed: 1,
    steps: [at(3, { type: "crash", process: A })],
    endsAt: 20,
    expect: [
      { type: "believes", client: A, within: [0, 0.3] },
      // A's last renewal was at 0 or 3.3 s. Its key is deleted within a second of the 10 s TTL expiring.
      { type: "believes", client: B, within: [10, 11.2] },
      { type: "never-believes", client: C },
      { type: "variable", client: D, name: "leader", value: "c2" },
      { type: "variable", client: D, name: "seen", value: "2" },
      { type: "notifications", client: C, count: 0 },
      { type: "no-overlap" },
    ],
  },
  {
    id: "election-resigns",
    lab: lab("published", "leader", [who(0), who(0.1), who(0.2), { ...who(0.5), variant: "observer" }], {
      ...ELECTION,
      work: 3 * SECOND,
    }),
    seed: 1,
    steps: [],
    endsAt: 12,
    expect: [
      { type: "believes", client: B, within: [3, 3.4] },
      { type: "believes", client: C, within: [6, 6.7] },
      { type: "variable", client: D, name: "leader", value: null },
      { type: "variable", client: D, name: "seen", value: "3" },
      { type: "no-overlap" },
      { type: "tokens-rise" },
    ],
  },
  expired("published"),
  expired("mended"),
  {
    id: "job-two-leaders",
    lab: {
      ...lab("published", "job", [who(0, { writes: [0, 20 * SECOND] }), who(0.1, { writes: [0] })], ELECTION),
      fenced: true,
    },
    seed: 1,
    steps: [at(5, { type: "pause", process: A }), at(25, { type: "resume", process: A })],
    endsAt: 35,
    expect: [
      { type: "believes", client: B, within: [13.3, 15.2] },
      { type: "overlap", clients: [A, B], from: [13.3, 15.2] },
      { type: "refused", client: A, count: 1 },
      { type: "last-writer", client: B },
      { type: "lost-updates", count: 0 },
    ],
  },
  lateRenewal(false),
  lateRenewal(true),
];
