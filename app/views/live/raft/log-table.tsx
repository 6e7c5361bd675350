import type { ProcessId } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useView } from "../../../playback/live/use.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { memberIds } from "../../../shared/view/facts.ts";
import { CLUSTER_MESSAGES } from "../cluster/messages.ts";
import css from "../panels/panels.module.css";
import { RAFT_MESSAGES } from "../../stage/raft/messages.ts";

/** Each member's log indexes, as an accessible table. */
export default function LogTable() {
  const messages = useMessages(RAFT_MESSAGES);
  const members = useView(memberIds);
  const compacted = useView(anyCompacted);
  return (
    <table className={css["table"]}>
      <caption className="sr-only">{messages.logTable}</caption>
      <thead>
        <tr>
          <th scope="col">{messages.logColumnMember}</th>
          {compacted ? <th scope="col">{messages.logColumnSnapshot}</th> : null}
          <th scope="col">{messages.logColumnLast}</th>
          <th scope="col">{messages.logColumnDurable}</th>
          <th scope="col">{messages.logColumnCommit}</th>
          <th scope="col">{messages.logColumnApplied}</th>
          <th scope="col">{messages.logColumnValue}</th>
        </tr>
      </thead>
      <tbody>
        {members.map((id) => (
          <LogRow key={id} id={id} compacted={compacted} />
        ))}
      </tbody>
    </table>
  );
}

const anyCompacted = (view: Mirror): boolean => {
  for (const { firstIndex } of view.logs.values()) if (firstIndex > 1) return true;
  return false;
};

function LogRow({ id, compacted }: { readonly id: ProcessId; readonly compacted: boolean }) {
  const messages = useMessages(RAFT_MESSAGES);
  const clusterMessages = useMessages(CLUSTER_MESSAGES);
  const member = useView((view) => view.members.get(id) ?? null);
  const lastTerm = useView((view) => view.logs.get(id)?.cells.at(-1)?.term ?? 0);
  const before = useView((view) => (view.logs.get(id)?.firstIndex ?? 1) - 1);
  if (member === null) return null;
  return (
    <tr>
      <th scope="row">{id}</th>
      {compacted ? <td>{before === 0 ? "–" : messages.logUpTo(before)}</td> : null}
      <td>
        {member.lastIndex}
        {lastTerm > 0 ? <small> {clusterMessages.term(lastTerm)}</small> : null}
      </td>
      <td>{member.durable}</td>
      <td>{member.commit}</td>
      <td>{member.applied}</td>
      <td className={css["valueCell"]}>{member.value ?? "–"}</td>
    </tr>
  );
}
