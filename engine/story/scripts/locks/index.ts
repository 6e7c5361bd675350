/** The scripted stories about lock clients, in teaching order. */
import type { ScriptedStory } from "../../story.ts";
import { FAILURE_DETECTION } from "./failure-detection.ts";
import { FAIR_LOCK } from "./fair-lock.ts";
import { FENCE_THE_READ } from "./fence-the-read.ts";
import { FENCING } from "./fencing.ts";
import { FENCING_TOKEN } from "./fencing-token.ts";
import { JOB_ELECTION } from "./job-election.ts";
import { LEASE } from "./lease.ts";
import { REDIS_LOCK } from "./redis-lock.ts";
import { SAME_FAULT } from "./same-fault.ts";
import { SERVICE_DISCOVERY } from "./service-discovery.ts";
import { SETNX_LOCK } from "./setnx-lock.ts";
import { THUNDERING_HERD } from "./thundering-herd.ts";
import { TRANSACTION_LOCK } from "./transaction-lock.ts";
import { TWO_OWNERS } from "./two-owners.ts";
import { VERSION_COLUMN } from "./version-column.ts";
import { ZOOKEEPER_LOCK } from "./zookeeper-lock.ts";

export const LOCK_STORIES: readonly ScriptedStory[] = [
  TWO_OWNERS,
  FENCING_TOKEN,
  FENCE_THE_READ,
  LEASE,
  FAIR_LOCK,
  TRANSACTION_LOCK,
  ZOOKEEPER_LOCK,
  SETNX_LOCK,
  SAME_FAULT,
  THUNDERING_HERD,
  REDIS_LOCK,
  VERSION_COLUMN,
  FENCING,
];

/** Uses of etcd other than locking. */
export const USE_STORIES: readonly ScriptedStory[] = [SERVICE_DISCOVERY, FAILURE_DETECTION, JOB_ELECTION];
