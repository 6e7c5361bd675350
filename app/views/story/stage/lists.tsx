/** A table of the lock's log entries, and which servers have a copy of each. */
import { clientName, isDown } from "../../../../engine/index.ts";
import { cellAt, serversAt, valueAt } from "../../../../engine/replay.ts";
import { useReplayFrame } from "../../../playback/replay/use.ts";
import { useStoryStrings } from "../../stage/words/strings.ts";
import { holderNames } from "./card-text.ts";
import { stringsFor } from "../../stage/words/prizes.ts";
import css from "./lists.module.css";
import { useHighlight } from "./use-highlight.ts";

const ROWS_MAX = 4;

export function LockQueueTable() {
  const { replay, at } = useReplayFrame();
  const strings = stringsFor(useStoryStrings(), replay);
  const highlighted = useHighlight();
  const servers = serversAt(replay, at);
  const rows = replay.queueChanges
    .map((entry) => ({
      ...entry,
      copies: replay.servers.map(({ log }) => {
        const tail = valueAt(log, at);
        return cellAt(tail, entry.index)?.term === entry.term || (entry.at <= at && entry.index < tail.first);
      }),
    }))
    .filter(({ copies }) => copies.includes(true))
    .slice(-ROWS_MAX);
  const holder = holderNames(strings, replay, at);
  return (
    <div className={css["list"]}>
      <table hidden={rows.length === 0}>
        <thead>
          <tr>
            <th>{strings.theList}</th>
            {servers.map(({ id, liveness }) => (
              <th key={id}>{isDown(liveness) ? <s>{id}</s> : id}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ index, who, what, copies, at: counts }) => (
            <tr
              key={index + who}
              data-highlighted={highlighted(clientName(who))}
              data-struck={
                rows.some((later) => later.who === who && later.index > index && later.at <= at) ? "" : undefined
              }
            >
              <th scope="row">
                <b>{clientName(who)}</b> {strings.line[what]}
              </th>
              {servers.map(({ id, liveness, place }) => (
                <td key={id} data-down={isDown(liveness) ? "" : undefined}>
                  {copies[place] === true ? (
                    <i className={css["copy"]} data-counts={counts <= at ? "" : undefined} />
                  ) : null}
                  <span className="sr-only">{copies[place] === true ? strings.hasCopy : strings.lacksCopy}</span>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p data-highlighted={highlighted("lock")}>
        <b>{holder === "" ? strings.nobodyInLine : strings.firstInLine(holder)}</b>
        {rows.some((row) => row.at > at)
          ? strings.notCounted
          : strings.running(servers.filter(({ liveness }) => liveness === "running").length, servers.length)}
      </p>
    </div>
  );
}
