/** The client programs of this lock, one per variant in lock.ts. */
import { anyProgram } from "../../program.ts";
import { variantOf } from "../../variant.ts";
import { MUTEX } from "./mutex.ts";
import { READS_OWN_KEY } from "./own-key.ts";

export const PROGRAMS = [MUTEX, variantOf(MUTEX, { id: "etcd-mutex-3.5", steps: READS_OWN_KEY })].map(anyProgram);
