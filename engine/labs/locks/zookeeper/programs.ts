/** All programs of this lock; those that differ in one line stand here. */
import type { ZkConfig } from "../../../systems/zookeeper/core/client.ts";
import { anyProgram } from "../../program.ts";
import { variantOf } from "../../variant.ts";
import { findPlace } from "./common.ts";
import { CONTAINER, CZXID } from "./container.ts";
import { HERD } from "./herd.ts";
import { FIXED, PLACING } from "./mended.ts";
import { ASKS_OWNER, TAKES_FOUND } from "./new-session.ts";
import { PUBLISHED } from "./published.ts";
import { awaitSession } from "./session.ts";

/** Over a library that does not set its watches again on a new connection. */
const NO_REWATCH = variantOf(FIXED, {
  id: "zookeeper-no-rewatch",
  library: { watchesAgain: false } satisfies Partial<ZkConfig>,
});

/** Sorts the numbers of the nodes as text. */
const BY_TEXT = variantOf(FIXED, {
  id: "zookeeper-by-text",
  steps: { children: findPlace({ ...PLACING, order: "text" }) },
});

/** Works on after Disconnected, and stops only on Expired. */
const EXPIRED_ONLY = variantOf(FIXED, {
  id: "zookeeper-expired-only",
  steps: { "session-await": awaitSession(false) },
});

export const PROGRAMS = [
  PUBLISHED,
  FIXED,
  HERD,
  NO_REWATCH,
  BY_TEXT,
  EXPIRED_ONLY,
  TAKES_FOUND,
  ASKS_OWNER,
  CONTAINER,
  CZXID,
].map(anyProgram);
