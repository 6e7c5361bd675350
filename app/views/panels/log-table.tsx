import type { ProcessId } from "../../../engine/index.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import type { Mirror } from "../../playback/store/mirror.ts";
import { logOf, memberOf } from "../../playback/store/selectors.ts";
import { useView } from "../../playback/store/use.ts";
import css from "./panels.module.css";

/** Each member's log indexes, as an accessible table. */
export function LogTable({ members }: { readonly members: readonly ProcessId[] }) {
  const { text } = useLanguage();
  const compacted = useView(anyCompacted);
  return (
    <table className={css["table"]}>
      <caption className="heard">{text("log.table")}</caption>
      <thead>
        <tr>
          <th scope="col">{text("log.column.member")}</th>
          {compacted ? <th scope="col">{text("log.column.snapshot")}</th> : null}
          <th scope="col">{text("log.column.last")}</th>
          <th scope="col">{text("log.column.durable")}</th>
          <th scope="col">{text("log.column.commit")}</th>
          <th scope="col">{text("log.column.applied")}</th>
          <th scope="col">{text("log.column.value")}</th>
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
  const { text } = useLanguage();
  const member = useView(memberOf(id));
  const lastTerm = useView((view) => logOf(id)(view)?.cells.at(-1)?.term ?? 0);
  const before = useView((view) => (logOf(id)(view)?.firstIndex ?? 1) - 1);
  if (member === null) return null;
  return (
    <tr>
      <th scope="row">{id}</th>
      {compacted ? <td>{before === 0 ? "–" : text("log.up-to", { index: before })}</td> : null}
      <td>
        {member.lastIndex}
        {lastTerm > 0 ? <small> {text("member.term", { term: lastTerm })}</small> : null}
      </td>
      <td>{member.durable}</td>
      <td>{member.commit}</td>
      <td>{member.applied}</td>
      <td className={css["valueCell"]}>{member.value ?? "–"}</td>
    </tr>
  );
}
