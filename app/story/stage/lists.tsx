/** What the servers keep: the line for the lock in words. */
import { clientName, isDown } from "../../../engine/index.ts";
import { programsAt, serversAt, valueAt } from "../../../engine/telling.ts";
import { useMoment } from "../use.ts";
import { useWords } from "../words.ts";
import css from "./lists.module.css";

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
