import { callsAt, commitsDiffer, isStale, logOf, serversAt, storeAt } from "../../../../../engine/replay.ts";
import { isDown, type LogCell } from "../../../../../engine/index.ts";
import { useReplayFrame, useReplayState } from "../../../../playback/replay/use.ts";
import "../../../../shared/ui/css.ts";
import { useStoryStrings } from "../../messages.ts";
import css from "./kept.module.css";
import { History, Lease, PutProgress } from "./store.tsx";
import { answerOf } from "./call-text.ts";

/** The panel beside the servers in a story without lock clients. It shows requests and logs, or etcd's store. */
export function ClusterData() {
  const { calls, store } = useReplayState(({ replay }) => replay);
  if (store === undefined)
    return calls === undefined ? null : (
      <div className={css["kept"]}>
        <Calls />
        <Logs />
      </div>
    );
  return (
    <div className={css["kept"]} data-store="">
      <Console />
      {store.leases.length > 0 ? <Lease /> : store.changes.length > 1 ? <History /> : <PutProgress />}
    </div>
  );
}

const CALLS_SHOWN = 2;

function Calls() {
  const { cluster: strings } = useStoryStrings();
  const { replay, at } = useReplayFrame();
  return (
    <ul className={css["calls"]} aria-label={strings.client}>
      {callsAt(replay, at)
        .slice(-CALLS_SHOWN)
        .map((call) => (
          <li key={call.from} data-outcome={isStale(call, replay) ? "stale" : call.outcome}>
            <small>
              {strings.client}
              {call.member === null ? "" : ` → ${call.member}`}
            </small>
            <span>{call.does === "write" ? strings.write(call.value ?? "") : strings.read}</span>
            <b>{answerOf(call, replay, strings)}</b>
          </li>
        ))}
    </ul>
  );
}

/** etcdctl's console. It highlights the scene's commands, or else the latest, and shows a cursor while waiting. */
function Console() {
  const strings = useStoryStrings();
  const all = useReplayState(({ replay }) => replay.store?.lines) ?? [];
  const lines = all.slice(
    0,
    useReplayState(({ replay, at }) => storeAt(replay, "lines", at).length),
  );
  const begins = useReplayState(({ chapter, scene }) => chapter.scenes[scene]?.from ?? 0);
  const typed = lines.filter(({ stream }) => stream === "typed");
  const first = typed.find(({ at }) => at >= begins) ?? typed.at(-1);
  return (
    <div className={css["console"]} role="group" aria-label={strings.cluster.console}>
      {lines.map((line) => (
        <samp
          key={lines.indexOf(line)}
          data-stream={line.stream}
          data-past={line.at < (first?.at ?? 0) ? "" : undefined}
        >
          {line.stream === "typed" ? `$ ${line.text}` : line.text}
        </samp>
      ))}
      {lines.at(-1)?.stream.startsWith("std") === true ? null : <i />}
    </div>
  );
}

const PLACES_MAX = 6;

/** The servers' logs, with one column per log index so that conflicting entries line up. */
function Logs() {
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
            <th>{strings.logs}</th>
            <th>
              <div className={css["indexes"]} style={{ gridTemplateColumns: `repeat(${places}, minmax(0, 1fr))` }}>
                {Array.from({ length: places }, (_, i) => (
                  <span key={i}>{skipped + i + 1}</span>
                ))}
              </div>
            </th>
            <th>{strings.applied}</th>
          </tr>
        </thead>
        <tbody>
          {servers.map((server) => (
            <tr key={server.id}>
              <th scope="row">
                {isDown(server.liveness) ? <s>{server.id}</s> : server.id} <small>{strings.term(server.term)}</small>
              </th>
              <td>
                <Log
                  cells={logOf(server, replay, at).slice(skipped)}
                  commit={server.commit - skipped}
                  places={places}
                />
              </td>
              <td className={css["value"]} data-danger={differ ? "" : undefined}>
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
          {gone + i < commit ? null : <span className="sr-only">{strings.uncommitted}</span>}
        </span>
      ))}
    </div>
  );
}
