/** Reads the inside of a member from a live run's view. */
import type { EtcdView, MemberView } from "../../../../engine/index.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { storeOn } from "../../picture/systems/etcd/member-store.ts";
import type { MemberFacts } from "../../stage/member/model.ts";

export function liveFacts(member: MemberView, view: Mirror, etcd: EtcdView): MemberFacts {
  const { id, liveness, commit, durable } = member;
  const store = storeOn(view, etcd, id);
  const requests = [...etcd.requests.values()];
  const waiting = requests.filter(
    (request) =>
      request.member === id && request.outcome === "pending" && request.steps.length > 0 && !request.isCancelled,
  );
  const keys = [...store.etcd.keys.values()].flatMap((key) => {
    const last = key.changes.at(-1);
    return last?.type === "put" ? { ...last, id: key.id } : [];
  });
  return {
    id,
    liveness,
    commit,
    durable,
    at: view.at,
    log: view.logs.get(id) ?? { firstIndex: 1, cells: [] },
    isStarting: etcd.members.get(id)?.isStarting === true,
    waiting: waiting.length,
    steps: requests.flatMap(({ steps }) => steps.filter(({ process }) => process === id)),
    revision: store.etcd.revision,
    keys: store.isIncomplete ? null : keys,
  };
}
