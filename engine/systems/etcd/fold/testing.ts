/** For tests: a keyframe of etcd's part, with its tables as lists. */
import { present } from "../../../base/assert.ts";
import { applyPart, type PartChange } from "../../../trace/part.ts";
import type { EtcdView } from "../view.ts";

export type Listed = ReturnType<typeof listed>;

export function listed(keyframe: PartChange<EtcdView> | undefined) {
  const view = applyPart<EtcdView>(null, present(keyframe, "etcd's part"), true);
  return {
    ...view,
    keys: [...view.keys.values()],
    leases: [...view.leases.values()],
    leaseSpans: [...view.leaseSpans.values()],
    watches: [...view.watches.values()],
    requests: [...view.requests.values()],
    entries: [...view.entries.values()],
    members: [...view.members.values()],
  };
}
