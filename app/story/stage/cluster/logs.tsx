import { isDown } from "../../../../engine/index.ts";
import { serversAt, valueAt } from "../../../../engine/telling.ts";
import "../../../ui/css.ts";
import { useMoment } from "../../use.ts";
import { useWords } from "../../words.ts";
import css from "../lists.module.css";

/** The last so many entries of a log are shown. */
const ENTRIES_SHOWN = 4;

export function Logs() {
  const words = useWords();
  const { film, at } = useMoment();
  const servers = serversAt(film, at);
  const logs = film.servers.map(({ log }) => valueAt(log, at));
  const skipped = Math.max(0, ...logs.map(({ length }) => length - ENTRIES_SHOWN));
  const differ = servers.some((a) =>
    servers.some((b) => a.value !== null && b.value !== null && a.commit === b.commit && a.value !== b.value),
  );
  return (
    <div className={css["list"]}>
      <table>
        <thead>
          <tr>
            <th colSpan={2}>{words.logs}</th>
            <th>{words.applied}</th>
          </tr>
        </thead>
        <tbody>
          {servers.map(({ id, liveness, place, commit, value }) => (
            <tr key={id} data-struck={isDown(liveness) ? "" : undefined}>
              <th scope="row">{id}</th>
              <td className={css["log"]}>
                {logs[place]?.slice(skipped).map(({ term, label }, i) => (
                  <span
                    key={skipped + i}
                    className={css["entry"]}
                    data-term=""
                    data-counts={skipped + i < commit ? "" : undefined}
                    style={{ "--term": term }}
                  >
                    <b>{label || "·"}</b> <small>{words.term(term)}</small>
                    {skipped + i < commit ? null : <span className="heard">{words.uncommitted}</span>}
                  </span>
                ))}
              </td>
              <td className={css["value"]} data-harm={differ ? "" : undefined}>
                {value}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <p>{words.logLegend}</p>
    </div>
  );
}
