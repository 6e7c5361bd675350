/** The list of ZooKeeper lock programs. Variants that differ in a single line are defined here. */
import type { ZkConfig } from "../../../systems/zookeeper/core/client.ts";
import { anyProgram } from "../../program.ts";
import { variantOf } from "../../variant.ts";
import { findPlace } from "./common.ts";
import { CONTAINER, CZXID } from "./container.ts";
import { HERD } from "./herd.ts";
import { FIXED, QUEUE_STEP_OPTIONS } from "./mended.ts";
import { ASKS_OWNER, TAKES_FOUND } from "./new-session.ts";
import { PUBLISHED } from "./published.ts";
import { awaitSession } from "./session.ts";

/** Uses a library that does not restore its watches after reconnecting. */
const NO_REWATCH = variantOf(FIXED, {
  id: "zookeeper-no-rewatch",
  library: { watchesAgain: false } satisfies Partial<ZkConfig>,
});

/** Sorts the nodes' sequence numbers as text. */
const BY_TEXT = variantOf(FIXED, {
  id: "zookeeper-by-text",
  steps: { children: findPlace({ ...QUEUE_STEP_OPTIONS, order: "text" }) },
});

/** Keeps working after Disconnected, and stops only on Expired. */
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
