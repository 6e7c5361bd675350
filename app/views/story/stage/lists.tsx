/** What the servers keep: the line for the lock in words. */
import { clientName, isDown } from "../../../../engine/index.ts";
import { serversAt, valueAt } from "../../../../engine/replay.ts";
import { useReplayFrame } from "../../../playback/replay/use.ts";
import { useWords } from "../strings.ts";
import { holderNames, wordsFor } from "./card-words.ts";
import css from "./lists.module.css";

const ROWS_MAX = 4;

export function Line() {
  const { replay, at } = useReplayFrame();
  const words = wordsFor(useWords(), replay);
  const servers = serversAt(replay, at);
  const rows = replay.line
    .map((entry) => ({
      ...entry,
      copies: replay.servers.map(({ log }) => valueAt(log, at)[entry.index - 1]?.term === entry.term),
    }))
    .filter(({ copies }) => copies.includes(true))
    .slice(-ROWS_MAX);
  const holder = holderNames(words, replay, at);
  return (
    <div className={css["list"]}>
      <table hidden={rows.length === 0}>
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
              key={index + who}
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
        <b>{holder === "" ? words.nobodyInLine : words.firstInLine(holder)}</b>
        {rows.some((row) => row.at > at)
          ? words.notCounted
          : words.running(servers.filter(({ liveness }) => liveness === "running").length, servers.length)}
      </p>
    </div>
  );
}
