/** Says which of etcd's writes are routine, and how long a terminal's command stays in the picture. */
import {
  byChain,
  type EtcdView,
  inputOf,
  type Leg,
  type Micros,
  SECOND,
  standsForInput,
  terminalsOf,
} from "../../../../../engine/index.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { type Chain, currentStep, isApplied, lastMove } from "../../model/chain.ts";
import { chooseChain } from "../raft/choose-chain.ts";
import { changedNothing } from "./comparison.ts";
import { legsOf } from "../../model/hops.ts";
import { readChain } from "./read-chain.ts";
import { entryOf, keysOf, writeChain } from "./write-chain.ts";

/** The user looks at the terminal first, so the trail of a typed command stays longer. */
const TYPED_LINGERS: Micros = 4 * SECOND;
/** etcdctl waits 5 s for a request that was lost, and its error comes only then. */
const LOST_LINGERS: Micros = 5 * SECOND + TYPED_LINGERS;

/** The requests that have no chain of their own to take an older one's place. */
const WITHOUT_CHAIN = /^(?:Cluster|Maintenance|Auth)\/|^KV\/Compact$/;

/** Whether a command has followed a request. A pasted block counts as one command, unless a later line of it fails. */
export const hasCommandAfter = (etcd: EtcdView, sentAt: Micros): boolean =>
  terminalsOf(etcd).some(
    ({ command, inputAt = 0 }) => command && command.at > sentAt && (inputAt > sentAt || command.hasFailed),
  );

/** @param isStepping the user chooses every request, so none is routine */
export function chainOf(view: Mirror, isStepping = false): Chain | null {
  return chooseChain(view, {
    writeOf: (legs) => writeChain(view, legs),
    isNotable: (chain) => inputOf(chain.legs) === undefined && (isStepping || !isRoutine(chain, view)),
    typed: typedChain(view, byChain(legsOf(view))),
  });
}

/** The latest input's chain while it is going on or stuck, and afterwards until it is old or other news follows. */
function typedChain(view: Mirror, all: readonly (readonly Leg[])[]): Chain | null {
  const legs = all.findLast((chain) => inputOf(chain) !== undefined && standsForInput(chain, all));
  if (legs === undefined) return null;
  const chain = (legs[0]?.cause?.is === "read" ? readChain : writeChain)(view, legs);
  const step = currentStep(chain);
  if (step?.state === "now" || (step?.state === "stuck" && step.name !== "wakes")) return chain;
  const endedAt = lastMove(legs);
  if (view.etcd !== null && hasCommandAfter(view.etcd, legs[0]?.start ?? 0)) return null;
  if (step?.state === "failed" && step.name === "asks") return view.at < endedAt + LOST_LINGERS ? chain : null;
  const hasNewerEntry = all.some(
    (other) => inputOf(other) === undefined && other.some(({ entry, start }) => entry !== undefined && start > endedAt),
  );
  const hasNewerCommand = [...(view.etcd?.requests.values() ?? [])].some(
    ({ method, sentAt }) => sentAt > endedAt && WITHOUT_CHAIN.test(method),
  );
  return view.at < endedAt + TYPED_LINGERS && !hasNewerEntry && !hasNewerCommand ? chain : null;
}

/** A client that queues again, and a write that changes no key. Each becomes news if it gets stuck or is lost. */
function isRoutine(chain: Chain, view: Mirror): boolean {
  const { legs } = chain;
  const entry = entryOf(view, chain);
  const cause = legs[0]?.cause;
  if (cause?.is !== "write" || entry?.stage === "lost") return false;
  if (cause.isRejoin || cause.isRenewal || cause.action === "grant") return true;
  if (entry !== undefined && isApplied(entry)) return entry.revision === null && !changedNothing(entry);
  return cause.action === "revoke" && keysOf(view, legs, entry).length === 0;
}
