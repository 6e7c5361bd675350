/** Cases for service discovery, configuration publishing and liveness monitoring. */
import { SECOND } from "../../../../base/units.ts";
import type { LabClientSpec, LabConfig } from "../../../config.ts";
import type { LockParams } from "../../../program.ts";
import { A, at, B, C, doing, labOf, SERVERS, who } from "../../../cases/parts.ts";
import type { LabCase } from "../../../case.ts";

const SERVICE = { ttl: 30 * SECOND, beatFirst: 10 * SECOND, beatEvery: 10 * SECOND, work: 300 * SECOND };

function lab(variant: string, lock: string, clients: readonly LabClientSpec[], params: Partial<LockParams>): LabConfig {
  return labOf("etcd-uses", variant, clients, params, { lock });
}

const follower = (start: number): LabClientSpec => ({ ...who(start), variant: "follower" });

function discovery(variant: "published" | "mended"): LabCase {
  const others = [...SERVERS, B, C];
  return {
    id: `discovery-${variant}`,
    lab: lab(variant, "/services/web", [who(0), who(0.1), follower(1)], SERVICE),
    seed: 1,
    // A's last successful renewal is at 20 s, so its lease expires at 50 s. It is partitioned until 65 s.
    steps: [at(25, { type: "partition", groups: [[A], others] }), at(65, { type: "heal" })],
    endsAt: 90,
    expect:
      variant === "published"
        ? [
            { type: "watch-events", what: "DELETE", count: 1 },
            { type: "watch-events", what: "PUT", count: 0 },
            { type: "variable", client: C, name: "known", value: "c2=c2:80" },
            { type: "variable", client: A, name: "registered", value: "1" },
            { type: "state", client: A, state: "working" },
          ]
        : [
            { type: "watch-events", what: "DELETE", count: 1 },
            { type: "watch-events", what: "PUT", count: 1 },
            { type: "variable", client: C, name: "known", value: "c2=c2:80 c1=c1:80" },
            { type: "variable", client: A, name: "registered", value: "2" },
            { type: "leases", at: 60, count: 1 },
            { type: "leases", at: 90, count: 2 },
          ],
  };
}

export const CASES: readonly LabCase[] = [
  discovery("published"),
  discovery("mended"),
  {
    id: "configuration",
    lab: lab(
      "follower",
      "/config/web",
      [{ ...who(1, { work: 4 * SECOND, rounds: 5 }), variant: "publisher" }, follower(0), follower(0.1)],
      {},
    ),
    seed: 1,
    // C is partitioned while three versions are published, and receives each of them afterwards.
    steps: [at(6, { type: "partition", groups: [[C], [...SERVERS, A, B]] }), at(18, { type: "heal" })],
    endsAt: 30,
    expect: [
      { type: "variable", client: A, name: "version", value: "v5" },
      { type: "variable", client: B, name: "known", value: "config=v5" },
      { type: "variable", client: C, name: "known", value: "config=v5" },
      { type: "notifications", client: B, count: 5 },
      { type: "notifications", client: C, count: 5 },
    ],
  },
  {
    id: "monitoring",
    lab: lab("published", "/alive", [who(0), who(0.1), follower(1)], {
      ...SERVICE,
      ttl: 15 * SECOND,
      beatFirst: 1 * SECOND,
      beatEvery: 12 * SECOND,
    }),
    seed: 1,
    steps: [doing(12, { do: "drop", message: { from: A, request: "keep-alive" } })],
    endsAt: 24,
    expect: [
      { type: "notifications", client: C, count: 1 },
      { type: "variable", client: C, name: "lost", value: "c1" },
      { type: "variable", client: C, name: "known", value: "c2=c2:80" },
      { type: "leases", at: 15.9, count: 2 },
      { type: "leases", at: 17.1, count: 1 },
      { type: "state", client: A, state: "working" },
    ],
  },
];
