/** Declares clients that increment the shared counter with no protection at all. They show why a lock is needed. */
import { SECOND } from "../../../base/units.ts";
import type { Lock } from "../../lock.ts";

export const LOCK = {
  id: "no-lock",
  system: "etcd",
  isUnlisted: true,
  excludes: false,
  goal: "counter",
  servers: 3,
  params: { work: 2 * SECOND },
  fields: ["work"],
  variants: { published: {} },
} as const satisfies Lock;
