/** Declares optimistic concurrency on etcd: a counter that is written only if its version is still the one read. */
import { SECOND } from "../../../base/units.ts";
import type { Lock } from "../../lock.ts";

export const LOCK = {
  id: "optimistic",
  system: "etcd",
  rank: 100,
  excludes: false,
  goal: "version",
  steps: { read: "read" },
  variables: { value: "value", version: "version" },
  servers: 3,
  params: { lock: "counter", work: 1 * SECOND },
  fields: ["work", "rounds"],
  variants: {
    published: { guarantees: [] },
  },
} as const satisfies Lock;
