/** Shows what was read from typed logs, so that a member or an entry too many is seen before the run starts. */
import { useMessages } from "../../../i18n/store.ts";
import css from "./logs.module.css";
import { LOGS_MESSAGES } from "./messages.ts";
import type { Reading } from "./parse.ts";

export function Preview({ reading: { logs, labels, notes } }: { readonly reading: Reading }) {
  const messages = useMessages(LOGS_MESSAGES);
  const indexes = Array.from({ length: Math.max(1, ...logs.map(({ length }) => length)) }, (_, i) => i + 1);
  const members = logs.map((log, i) => ({ log, name: `n${i + 1}`, label: labels[i] ?? "" }));
  const rules = notes.flatMap(({ kind, line }) => (kind === "rule" ? line : []));
  const remarks = notes.flatMap((note) => (note.kind === "rule" ? [] : messages.note(note)));
  if (rules.length > 0) remarks.push(messages.rules(rules));
  return (
    <>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- Long logs scroll sideways. */}
      <div className={css["preview"]} role="region" aria-label={messages.preview} tabIndex={0}>
        <table>
          <thead>
            <tr>
              <th scope="row">{messages.index}</th>
              {indexes.map((index) => (
                <th key={index} scope="col">
                  {index}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {members.map(({ log, name, label }) => (
              <tr key={name}>
                <th scope="row">{label === name ? name : `${name} ${label}`}</th>
                {indexes.slice(0, log.length).map((index) => (
                  <td key={index}>{log[index - 1]}</td>
                ))}
                {log.length === 0 && <td colSpan={indexes.length}>{messages.emptyLog}</td>}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {remarks.length > 0 && (
        <ul className={css["notes"]}>
          {[...new Set(remarks)].map((remark) => (
            <li key={remark}>{remark}</li>
          ))}
        </ul>
      )}
    </>
  );
}
