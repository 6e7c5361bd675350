import { isDown, type LogCell } from "../../../../../engine/index.ts";
import { commitsDiffer, logOf, serversAt } from "../../../../../engine/replay.ts";
import "../../../../shared/ui/css.ts";
import { useReplayFrame } from "../../../../playback/replay/use.ts";
import { useWords } from "../../strings.ts";
import css from "./kept.module.css";

/** The last so many places are shown. */
const PLACES_MAX = 6;

/** A column for each place in the log, so that entries that contradict each other stand one above the other. */
export function Logs() {
  const words = useWords();
  const { replay, at } = useReplayFrame();
  const servers = serversAt(replay, at);
  const places = Math.min(PLACES_MAX, Math.max(4, ...replay.servers.map(({ log }) => log.at(-1)?.[1].length ?? 0)));
  const skipped = Math.max(0, ...servers.map((server) => logOf(server, replay, at).length - places));
  const differ = commitsDiffer(replay, at);
  return (
    <>
      <table className={css["logs"]}>
        <thead>
          <tr>
            <th colSpan={2}>{words.logs}</th>
            <th>{words.applied}</th>
          </tr>
        </thead>
        <tbody>
          {servers.map((server) => (
            <tr key={server.id}>
              <th scope="row">{isDown(server.liveness) ? <s>{server.id}</s> : server.id}</th>
              <td>
                <Log
                  cells={logOf(server, replay, at).slice(skipped)}
                  commit={server.commit - skipped}
                  places={places}
                />
              </td>
              <td className={css["value"]} data-harm={differ ? "" : undefined}>
                {server.value}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className={css["legend"]}>{words.logLegend}</p>
    </>
  );
}

interface LogProps {
  readonly cells: readonly LogCell[];
  readonly commit: number;
  readonly places: number;
}

function Log({ cells, commit, places }: LogProps) {
  const words = useWords();
  const gone = cells.filter(({ term }) => term === 0).length;
  return (
    <div className={css["log"]} style={{ gridTemplateColumns: `repeat(${places}, minmax(0, 1fr))` }}>
      {gone > 0 ? (
        <span className={css["snapshot"]} style={{ gridColumn: `span ${gone}` }}>
          {words.cluster.snapshot}
        </span>
      ) : null}
      {cells.slice(gone).map(({ term, label }, i) => (
        <span
          key={gone + i}
          className={css["entry"]}
          data-term=""
          data-counts={gone + i < commit ? "" : undefined}
          style={{ "--term": term }}
        >
          <b>{label || "·"}</b> <small>{words.term(term)}</small>
          <sub aria-hidden>{term}</sub>
          {gone + i < commit ? null : <span className="heard">{words.uncommitted}</span>}
        </span>
      ))}
    </div>
  );
}
