import { useState } from "react";
import type { ProcessId } from "../../../engine/index.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { useView } from "../../playback/live/use.ts";
import type { Mirror } from "../../playback/store/mirror.ts";
import { memberIds } from "../../playback/store/selectors.ts";
import css from "../panels/panels.module.css";

/** Each member's log indexes, as an accessible table. It is rendered only while it is expanded. */
export function LogTable() {
  const { text } = useLanguage();
  const [isOpen, setOpen] = useState(false);
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{text("log.table")}</summary>
      {isOpen ? <Indexes /> : null}
    </details>
  );
}

function Indexes() {
  const { text } = useLanguage();
  const members = useView(memberIds);
  const compacted = useView(anyCompacted);
  return (
    <table className={css["table"]}>
      <caption className="sr-only">{text("log.table")}</caption>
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
  const member = useView((view) => view.members.get(id) ?? null);
  const lastTerm = useView((view) => view.logs.get(id)?.cells.at(-1)?.term ?? 0);
  const before = useView((view) => (view.logs.get(id)?.firstIndex ?? 1) - 1);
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
