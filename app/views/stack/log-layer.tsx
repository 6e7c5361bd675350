/** The members' logs in plain words, with the revision that each entry made. */
import { entryId } from "../../../engine/index.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { cellAt } from "../../playback/store/entries.ts";
import { Range } from "../../shared/ui/field.tsx";
import { describeEntry } from "../raft/log-entries.ts";
import { useLogWindow } from "../raft/use-log-window.ts";
import { Card } from "../sandbox/parts.tsx";
import { LogGrid } from "../stage/log/log-grid.tsx";
import type { LogCursor, LogRow } from "../stage/log/model.ts";
import { EntryStages } from "./entry-stages.tsx";
import { entryText, isApplied } from "./entry-text.ts";
import type { LayerProps } from "./following.ts";
import { STACK_MESSAGES } from "./messages.ts";
import css from "./stack.module.css";

/** In pixels at a 16 px root font. A service's name is longer than a lock client's letter. */
const WIDTHS = { fixed: 175, lock: 88, service: 104 };

interface Props extends LayerProps {
  readonly width: number;
}

export function LogLayer({ view, etcd, following, width }: Props) {
  const language = useLanguage();
  const messages = STACK_MESSAGES[language.lang];
  const { marks, toggle } = following;
  const entries = [...etcd.entries.values()];
  const entryAt = ({ id, index }: LogCursor) =>
    etcd.entries.get(entryId({ index, term: cellAt(view.logs.get(id), index)?.term ?? 0 }));
  const marked = entries.findLast(({ id }) => marks.entry.has(id));
  const choose = (cursor: LogCursor): void => {
    const entry = entryAt(cursor);
    if (entry !== undefined) toggle("entry", entry.id);
  };
  const columns = Math.max(2, Math.floor((width - WIDTHS.fixed) / (view.lab === null ? WIDTHS.service : WIDTHS.lock)));
  const { first, rows, cursor, setCursor, gridProps, range } = useLogWindow(view, columns, choose, marked?.index);

  const inWords = (row: LogRow): LogRow => ({
    ...row,
    fields: [{ text: row.role === "down" ? "–" : String(etcd.members.get(row.id)?.revision ?? "–") }],
    entries: row.entries.map((cell, i) => {
      const index = row.firstIndex + i;
      const entry = index >= first && index < first + columns ? entryAt({ id: row.id, index }) : undefined;
      if (entry === undefined) return cell;
      const label = entryText(entry, view, language.lang)?.join("\n") ?? cell.label.replace(" ", "\n");
      return { ...cell, label, isMarked: marks.entry.has(entry.id) };
    }),
  });
  const revisions = Array.from({ length: columns }, (_, i) =>
    String(entries.findLast((entry) => entry.index === first + i && isApplied(entry))?.revision ?? ""),
  );
  const model = {
    first,
    columns,
    fields: [messages.storeAt],
    rows: rows.map(inWords),
    footer: [messages.revisionRow, ...revisions],
  };
  const about =
    cursor === null
      ? messages.logAbout
      : [describeEntry(language, view, cursor.id, cursor.index), ...(entryAt(cursor)?.keys ?? [])].join(" ");
  const subtitle = (
    <span className={css["about"]} title={about} aria-live={cursor === null ? "off" : "polite"}>
      {about}
    </span>
  );
  return (
    <Card title={messages.log} panel="log" subtitle={subtitle} actions={range && <Range {...range} />}>
      <div
        className={css["log"]}
        {...gridProps}
        onPointerLeave={({ pointerType }) => pointerType === "mouse" && setCursor(null)}
      >
        <LogGrid label={messages.log} model={model} cursor={cursor} onPoint={setCursor} />
      </div>
      <div className={css["stages"]}>
        <EntryStages view={view} entry={marked ?? entries.at(-1)} following={following} />
      </div>
    </Card>
  );
}
