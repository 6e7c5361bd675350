/** Cases for the Kubernetes Lease election: the faults that it tolerates, and those that cause two leaders. */
import { HOUR } from "../../../../base/units.ts";
import type { LabConfig } from "../../../config.ts";
import { A, at, B, before, doing, seconds, SERVERS, who } from "../../../cases/parts.ts";
import { powerCut } from "../../../cases/plots.ts";
import type { LabCase, StoryStep } from "../../../case.ts";
import { leaseLab } from "../labs.ts";

/** With this seed, B's jitter makes it poll soon after it considers the Lease expired. */
const SEED = 10;
const TWO = [who(0), who(1)];
const PAIR = leaseLab("published", TWO);
const RELEASES = { options: { releaseOnCancel: true } };
const CUT_OFF = at(3, { type: "partition", groups: [[A], SERVERS] });
const NEVER_TWO = { type: "no-overlap" } as const;
const UNDISTURBED = [
  { type: "state", client: A, state: "working" },
  { type: "holders", clients: [A] },
  NEVER_TWO,
] as const;
const DELETES = who(
  0,
  { orders: [{ at: seconds(2.3), request: { method: "DELETE", name: PAIR.lock } }], lock: "by hand" },
  { program: "kubernetes-by-hand" },
);
const CONFLICT =
  'Operation cannot be fulfilled on leases.coordination.k8s.io "leader": the object has been modified; please apply your changes to the latest version and try again';

function leaseCase(id: string, lab: LabConfig, steps: readonly StoryStep[], ...expect: LabCase["expect"]): LabCase {
  return { id, lab, seed: SEED, steps, endsAt: 28, expect };
}

function paused(id: string, variant: "published" | "fenced"): LabCase {
  return {
    ...leaseCase(
      id,
      leaseLab(variant, [who(0, { writes: [seconds(1.9)] }), who(1)]),
      [before("write", A, 1.5, "pause"), at(22, { type: "resume", process: A })],
      { type: "overlap", clients: [A, B], from: [16, 20.5], to: [32, 32.1], why: "overwritten" },
      { type: "lost-updates", count: variant === "fenced" ? 0 : 1 },
    ),
    endsAt: 35,
  };
}

export const CASES: readonly LabCase[] = [
  leaseCase(
    "holder-dies-kube",
    PAIR,
    [at(3, { type: "crash", process: A })],
    { type: "believes", client: B, within: [17, 26] },
    NEVER_TWO,
  ),
  leaseCase(
    "kube-hands-over",
    leaseLab("published", [who(0, { work: seconds(3) }), who(1)], RELEASES),
    [],
    { type: "believes", client: B, within: [3, 7.5] },
    NEVER_TWO,
  ),
  leaseCase(
    "kube-conflict",
    leaseLab("published", [who(0, { work: seconds(1) }), who(3.001), who(3)], RELEASES),
    [],
    { type: "variable-set", client: B, name: "error", value: CONFLICT, within: [3, 3.2] },
    { type: "never-believes", client: B },
  ),
  paused("pause-kube", "published"),
  paused("pause-kube-fenced", "fenced"),
  leaseCase(
    "kube-cut-off",
    PAIR,
    [CUT_OFF],
    { type: "stops", client: A, within: [14, 14.2] },
    { type: "believes", client: B, within: [17, 26] },
    NEVER_TWO,
  ),
  leaseCase("kube-carries-on", leaseLab("carries-on", TWO), [CUT_OFF], {
    type: "overlap",
    clients: [A, B],
    from: [17, 26],
    why: "overwritten",
  }),
  leaseCase("kube-release-delays", leaseLab("published", [who(0), who(2.2)], RELEASES), [CUT_OFF], {
    type: "overlap",
    clients: [A, B],
    from: [17, 19],
    to: [19, 19.2],
    why: "overwritten",
  }),
  leaseCase(
    "kube-fast-clock",
    leaseLab("published", [who(0), who(2.2)]),
    [at(2.2, { type: "clock", process: B, driftPpm: 500_000, jumpUs: 0 }), CUT_OFF],
    { type: "overlap", clients: [A, B], from: [12, 14], to: [14, 14.2], why: "overwritten" },
  ),
  leaseCase(
    "kube-clock-jumps",
    PAIR,
    [at(2, { type: "clock", process: B, driftPpm: 0, jumpUs: HOUR })],
    ...UNDISTURBED,
  ),
  leaseCase("kube-deleted", leaseLab("published", [who(0), who(3), DELETES]), [], {
    type: "overlap",
    clients: [A, B],
    from: [3, 3.2],
    to: [14, 14.2],
    why: "deleted",
  }),
  leaseCase(
    "leader-dies-kube",
    PAIR,
    [doing(9, { do: "to-leader", type: "crash" })],
    { type: "new-leader", within: [10, 13] },
    ...UNDISTURBED,
  ),
  leaseCase("power-cut-kube", PAIR, powerCut(PAIR), ...UNDISTURBED),
  leaseCase(
    "kube-etcd-stalls",
    PAIR,
    [at(3, { type: "partition", groups: SERVERS.map((one) => [one]) }), at(16, { type: "heal" })],
    { type: "state", client: A, state: "gave-up", within: [14, 14.2] },
    NEVER_TWO,
  ),
];
