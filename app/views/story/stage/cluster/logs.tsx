import { isDown, type LogCell } from "../../../../../engine/index.ts";
import { commitsDiffer, logOf, serversAt } from "../../../../../engine/replay.ts";
import "../../../../shared/ui/css.ts";
import { useReplayFrame } from "../../../../playback/replay/use.ts";
import { useStoryStrings } from "../../strings.ts";
import css from "./kept.module.css";

const PLACES_MAX = 6;

/** The servers' logs, with one column per log index so that conflicting entries line up. */
export function Logs() {
  const strings = useStoryStrings();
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
            <th colSpan={2}>{strings.logs}</th>
            <th>{strings.applied}</th>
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
      <p className={css["legend"]}>{strings.logLegend}</p>
    </>
  );
}

interface LogProps {
  readonly cells: readonly LogCell[];
  readonly commit: number;
  readonly places: number;
}

function Log({ cells, commit, places }: LogProps) {
  const strings = useStoryStrings();
  const gone = cells.filter(({ term }) => term === 0).length;
  return (
    <div className={css["log"]} style={{ gridTemplateColumns: `repeat(${places}, minmax(0, 1fr))` }}>
      {gone > 0 ? (
        <span className={css["snapshot"]} style={{ gridColumn: `span ${gone}` }}>
          {strings.cluster.snapshot}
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
          <b>{label || "·"}</b> <small>{strings.term(term)}</small>
          <sub aria-hidden>{term}</sub>
          {gone + i < commit ? null : <span className="heard">{strings.uncommitted}</span>}
        </span>
      ))}
    </div>
  );
}
