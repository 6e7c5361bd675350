/** Three views of etcd's store: one put's progress on each server, keys by revision, and a lease. */
import { SECOND } from "../../../../../engine/index.ts";
import {
  clampedRatio,
  leaseLeft,
  logOf,
  serversAt,
  type ServerSnapshot,
  storeAt,
} from "../../../../../engine/replay.ts";
import { useReplayFrame } from "../../../../playback/replay/use.ts";
import { useStoryStrings } from "../../messages.ts";
import css from "./kept.module.css";

const STAGES = ["proposed", "durable", "applied"] as const;

export function PutProgress() {
  const { cluster: strings } = useStoryStrings();
  const { replay, at } = useReplayFrame();
  const way = storeAt(replay, "way", at);
  const counts = way.some(({ stage }) => stage === "committed");
  const writes = (server: ServerSnapshot, when: number): number =>
    logOf(server, replay, when).filter(({ kind }) => kind === "write").length;
  const has = (server: ServerSnapshot, stage: (typeof STAGES)[number]): boolean =>
    stage === "proposed"
      ? writes(server, at) > writes(server, 0)
      : way.some((step) => step.stage === stage && step.process === server.id);
  return (
    <table className={css["grid"]} data-way="">
      <thead>
        <tr>
          <th>{strings.thePut}</th>
          {STAGES.map((stage) => (
            <th key={stage}>{strings.way[stage]}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {serversAt(replay, at).map((server) => (
          <tr key={server.id}>
            <th scope="row">{server.id}</th>
            {STAGES.map((stage) => (
              <td key={stage}>
                {has(server, stage) ? (
                  <b data-is={counts ? "new" : "open"} aria-hidden>
                    ✓
                  </b>
                ) : null}
                <span className="sr-only">{has(server, stage) ? strings.yes : strings.notYet}</span>
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function History() {
  const { cluster: strings } = useStoryStrings();
  const { replay, at } = useReplayFrame();
  const all = storeAt(replay, "changes", replay.endsAt);
  const revisions = [...new Set(all.map(({ revision }) => revision))];
  const sent = storeAt(replay, "delivered", at).map(({ revision }) => revision);
  return (
    <table className={css["grid"]}>
      <thead>
        <tr>
          <th>revision</th>
          {revisions.map((revision) => (
            <th key={revision}>{revision}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {[...new Set(all.map(({ key }) => key))].map((key) => (
          <tr key={key}>
            <th scope="row">{key}</th>
            {revisions.map((revision) => (
              <td key={revision}>
                <Version name={key} revision={revision} />
              </td>
            ))}
          </tr>
        ))}
        {replay.store?.delivered.length === 0 ? null : (
          <tr>
            <th scope="row">
              <em>{strings.watcher}</em>
            </th>
            {revisions.map((revision) => (
              <td key={revision}>{sent.includes(revision) ? <b data-is="sent">{strings.sent}</b> : null}</td>
            ))}
          </tr>
        )}
      </tbody>
    </table>
  );
}

/** What a read of this key at this revision would give. */
function Version({ name, revision }: { readonly name: string; readonly revision: number }) {
  const { cluster: strings } = useStoryStrings();
  const { replay, at } = useReplayFrame();
  const changes = storeAt(replay, "changes", at);
  const last = changes.findLast((change) => change.key === name && change.revision <= revision);
  if (last === undefined || changes.every((change) => change.revision < revision)) return null;
  if (revision < (storeAt(replay, "compactions", at).at(-1)?.revision ?? 0)) return <small>{strings.compacted}</small>;
  if (last.type === "put") return <b data-is={last.revision === revision ? "new" : "same"}>{last.value}</b>;
  return last.revision === revision ? <b data-is="deleted">{strings.deleted}</b> : null;
}

export function Lease() {
  const { cluster: strings } = useStoryStrings();
  const { replay, at } = useReplayFrame();
  const lease = storeAt(replay, "leases", at).at(-1);
  const [put, deleted] = storeAt(replay, "changes", at);
  if (lease === undefined) return <div className={css["lease"]} />;
  const left = leaseLeft(replay, at);
  const isOver = lease.state === "expired" || lease.state === "revoked";
  return (
    <div className={css["lease"]} data-counted={left === null ? undefined : ""}>
      <i style={{ height: `${100 * clampedRatio(left ?? 0, lease.ttl * SECOND)}%` }} />
      <span>{strings.lease(lease.ttl)}</span>
      <b>{isOver ? strings.ended : left === null ? strings.uncounted : strings.left((left / SECOND).toFixed(1))}</b>
      {put === undefined ? null : (
        <code>{deleted === undefined ? `${put.key} = ${put.value}` : `${put.key}: ${strings.deleted}`}</code>
      )}
    </div>
  );
}
