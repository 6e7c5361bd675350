/**
 * A candidate in etcd's election (client/v3/concurrency). It uses the mutex's queue, with the candidate's value in each
 * key: Campaign joins the queue and waits, Resign leaves it, and Observe follows the oldest key.
 *
 * In the published variant, a candidate whose session ended while it waited is still elected. The fixed variant reads
 * its own key first.
 */
import type { ResponseOf } from "../../../systems/etcd/core/api/methods.ts";
import { campaignTxn, resignTxn } from "../../../systems/etcd/core/concurrency/election.ts";
import { type EtcdRequest, isLeaseGone } from "../../../systems/etcd/driver.ts";
import { callAction, revisionOf } from "../../steps/etcd.ts";
import { workSteps } from "../../steps/work.ts";
import { redirectStep, variantOf } from "../../variant.ts";
import {
  GIVE_UP,
  afterLeaving,
  type Mutex,
  MUTEX,
  type MutexStep,
  OPEN_SESSION,
  SESSION,
} from "../etcd-mutex/mutex.ts";
import { READS_OWN_KEY } from "../etcd-mutex/own-key.ts";

const CAMPAIGN: MutexStep = {
  act: (l, { self }) => callAction("KV/Txn", campaignTxn(l.params.lock, l.lease, self)),
  then: (_l, got) => {
    if (isLeaseGone(got)) return { to: "expired", set: { error: "requested lease not found" } };
    if (got.type !== "answer") return { to: "campaign" };
    const { succeeded, responses, header } = got.body as ResponseOf<"KV/Txn">;
    const own = responses[0]?.responseRange?.kvs[0]?.createRevision ?? 0;
    return { to: "read-before", set: { revision: succeeded ? revisionOf(header) : own, state: "waiting" } };
  },
};

const RESIGN: MutexStep = {
  act: ({ key, revision, lease }) => callAction("KV/Txn", resignTxn({ key, revision, lease })),
  then: afterLeaving,
};

export const PUBLISHED = variantOf(MUTEX, {
  id: "etcd-election-published",
  session: { ...SESSION, opened: "campaign" },
  without: ["txn", "unlock"],
  steps: {
    session: redirectStep(OPEN_SESSION, "txn", "campaign"),
    campaign: CAMPAIGN,
    "give-up": redirectStep(GIVE_UP, "unlock", "resign"),
    ...workSteps<Mutex, EtcdRequest>({ done: "resign", lost: "expired" }),
    resign: RESIGN,
  },
});

export const FIXED = variantOf(PUBLISHED, { id: "etcd-election-mended", steps: READS_OWN_KEY });
