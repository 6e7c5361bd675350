import { callsAt, isStale } from "../../../../../engine/replay.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { useReplayFrame, useReplayState } from "../../../../playback/replay/use.ts";
import { Transcript } from "../../../stage/console/transcript.tsx";
import { LogGrid, LogLegend } from "../../../stage/log/log-grid.tsx";
import { StoreGrid } from "../../../stage/store/store-grid.tsx";
import { useStoryStrings } from "../../messages.ts";
import { answerOf } from "./call-text.ts";
import css from "./cluster-data.module.css";
import { CLUSTER_MESSAGES } from "./messages.ts";
import { logModel, storeModel, transcriptModel } from "./models.ts";
import { PutProgress } from "./put-progress.tsx";
import { isEverHighlighted } from "../highlight.ts";
import { useHighlight } from "../use-highlight.ts";

/** The panel beside the servers in a story without lock clients. It shows requests and logs, or etcd's store. */
export function ClusterData() {
  const { calls, store } = useReplayState(({ replay }) => replay);
  const { scenes } = useReplayState(({ chapter }) => chapter);
  if (store === undefined)
    return calls === undefined && !isEverHighlighted(scenes, "logs") ? null : (
      <div className={css["panel"]}>
        <Calls />
        <Logs />
      </div>
    );
  return (
    <div className={css["panel"]} data-store="">
      <Console />
      {store.leases.length > 0 || store.changes.length > 1 ? <Store /> : <PutProgress />}
    </div>
  );
}

const CALLS_SHOWN = 2;

function Calls() {
  const strings = useMessages(CLUSTER_MESSAGES);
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

function Console() {
  const strings = useMessages(CLUSTER_MESSAGES);
  const { replay, at } = useReplayFrame();
  const sceneStart = useReplayState(({ chapter, scene }) => chapter.scenes[scene]?.from ?? 0);
  const highlighted = useHighlight();
  return (
    <div className={css["console"]} data-highlighted={highlighted("console")}>
      <Transcript model={transcriptModel(replay, at, sceneStart)} label={strings.console} />
    </div>
  );
}

function Store() {
  const strings = useStoryStrings();
  const { replay, at } = useReplayFrame();
  const highlighted = useHighlight();
  return (
    <div
      className={css["store"]}
      data-highlighted={highlighted("keys")}
      data-lease={replay.store?.leases.length === 0 ? undefined : ""}
    >
      <StoreGrid model={storeModel(replay, at, strings)} />
    </div>
  );
}

function Logs() {
  const strings = useStoryStrings();
  const { replay, at } = useReplayFrame();
  const highlighted = useHighlight();
  return (
    <div className={css["logs"]} data-highlighted={highlighted("logs")}>
      <LogGrid label={strings.logs} model={logModel(replay, at, strings)} />
      <LogLegend />
    </div>
  );
}
