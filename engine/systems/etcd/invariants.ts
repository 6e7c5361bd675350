/** The invariants on answers and state machines, for members that run etcd's store. */
import { mixString } from "../../base/hash.ts";
import type { ClusterModel } from "../../invariants/cluster.ts";
import type { MemberModel } from "../../invariants/member.ts";
import { violated, type ViolatedInvariant } from "../../invariants/violation.ts";
import type { AnyEvent } from "../../bus/events.ts";

type EventOf<Type extends AnyEvent["type"]> = Extract<AnyEvent, { type: Type }>;

/** A proposal that is lost after its client has disconnected is never answered. */
const PROPOSALS_KEPT = 1_000;
/** The digest of an entry that the store does not apply, such as a new leader's no-op. */
const NO_CHANGES = 0;

export function checkStore(cluster: ClusterModel, member: MemberModel, event: AnyEvent): ViolatedInvariant | null {
  if (event.type === "etcd-applied") return onStoreApplied(cluster, member, event);
  if (event.type === "etcd-answered") return onStoreAnswered(member, event);
  if (event.type === "etcd-proposed") onProposed(member, event);
  return null;
}

function onProposed({ proposals }: MemberModel, { call, key }: EventOf<"etcd-proposed">): void {
  proposals.set(call, key);
  if (proposals.size > PROPOSALS_KEPT) proposals.delete(proposals.keys().next().value ?? "");
}

/** Every member makes the same changes to its keys and leases at the same log index. */
function onStoreApplied(
  { changes }: ClusterModel,
  { proposals }: MemberModel,
  event: EventOf<"etcd-applied">,
): ViolatedInvariant | null {
  for (const [call, key] of proposals) if (key === event.key && proposals.delete(call)) break;
  const { index } = event;
  const digest = digestOf(event);
  while (changes.last < index) changes.push(changes.last === index - 1 ? digest : NO_CHANGES);
  return (changes.at(index) ?? digest) === digest
    ? null
    : violated("state-machine-safety", { index, entry: null, states: ["differ"] });
}

/** A member reports a write as successful only after applying it. */
function onStoreAnswered(
  { proposals, commit }: MemberModel,
  { call, error }: EventOf<"etcd-answered">,
): ViolatedInvariant | null {
  if (!proposals.delete(call) || error !== null) return null;
  return violated("acknowledged-write", { client: call.slice(0, call.indexOf("/")), request: call, commit });
}

function digestOf({ changes, granted, ended, compacted }: EventOf<"etcd-applied">): number {
  let digest = mixString(0, `${granted?.lease} ${granted?.ttl} ${ended} ${compacted}`);
  for (const { tombstone, kv } of changes)
    digest = mixString(
      mixString(digest, `${tombstone} ${kv.lease} ${kv.createRevision} ${kv.version} ${kv.key}`),
      kv.value,
    );
  return digest;
}
