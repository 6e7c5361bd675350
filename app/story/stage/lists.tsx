/** What the servers keep: the line for the lock in words, or their logs entry by entry. */
import { clientName, isDown } from "../../../engine/index.ts";
import { programsAt, serversAt, valueAt } from "../../../engine/telling.ts";
import "../../ui/css.ts";
import { useMoment } from "../use.ts";
import { useWords } from "../words.ts";
import css from "./lists.module.css";

/** The last so many entries of a log are shown. */
const ENTRIES_SHOWN = 4;

export function Line() {
  const words = useWords();
  const { film, at } = useMoment();
  const servers = serversAt(film, at);
  const rows = film.line
    .map((entry) => ({
      ...entry,
      copies: film.servers.map(({ log }) => valueAt(log, at)[entry.index - 1]?.term === entry.term),
    }))
    .filter(({ copies }) => copies.includes(true));
  const holder = programsAt(film, at).find(({ place }) => place === 0);
  return (
    <div className={css["list"]}>
      <table>
        <thead>
          <tr>
            <th>{words.theList}</th>
            {servers.map(({ id, liveness }) => (
              <th key={id}>{isDown(liveness) ? <s>{id}</s> : id}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ index, who, what, copies, at: counts }) => (
            <tr
              key={index}
              data-struck={
                rows.some((later) => later.who === who && later.index > index && later.at <= at) ? "" : undefined
              }
            >
              <th scope="row">
                <b>{clientName(who)}</b> {words.line[what]}
              </th>
              {servers.map(({ id, liveness, place }) => (
                <td key={id} data-down={isDown(liveness) ? "" : undefined}>
                  {copies[place] === true ? (
                    <i className={css["copy"]} data-counts={counts <= at ? "" : undefined} />
                  ) : null}
                  <span className="heard">{copies[place] === true ? words.hasCopy : words.lacksCopy}</span>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p>
        <b>{holder === undefined ? words.nobodyInLine : words.firstInLine(clientName(holder.id))}</b>
        {rows.some((row) => row.at > at)
          ? words.notCounted
          : words.running(servers.filter(({ liveness }) => liveness === "running").length, servers.length)}
      </p>
    </div>
  );
}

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
