/** The scenes of the console's latest request, numbered as in the “What happened” panel, on the stage and on the timeline. */
import type { Micros } from "../../../../../engine/index.ts";
import { useMessages } from "../../../../i18n/store.ts";
import type { LivePlayback } from "../../../../playback/live/controls.ts";
import { usePlayer } from "../../../../playback/live/use.ts";
import { isOver, requestScenes } from "../../../../playback/store/request-scenes.ts";
import { readRunState } from "../../../../playback/store/run-state.ts";
import { SceneList } from "./scene-list.tsx";
import { MESSAGES } from "./messages.ts";
import css from "./scenes.module.css";
import { useScenes } from "./use-scenes.ts";

const SLOW = 0.01;
/** A request that took longer than this was mostly waiting. */
const SLOWED_MAX: Micros = 300_000;

export function RequestScenes() {
  const { panel } = useMessages(MESSAGES);
  const player = usePlayer();
  const { shown, all } = useScenes();
  const scenes = requestScenes(shown, all);
  const [first, last] = [scenes[0], scenes.at(-1)];
  if (first === undefined || last === undefined) return null;
  return (
    <div className={css["request"]}>
      <SceneList label={panel.lastRequest} scenes={scenes} current={requestScenes(shown).at(-1)?.n} />
      {isOver(scenes) && last.at - first.at < SLOWED_MAX ? (
        <div className={css["links"]}>
          <button type="button" onClick={() => void replayInSlowMotion(player, first.at, last.at)}>
            {panel.slowMotion}
          </button>
        </div>
      ) : null}
    </div>
  );
}

/** Replays an interval in slow motion, then restores the speed unless the user has changed it. */
async function replayInSlowMotion(player: LivePlayback, from: Micros, to: Micros): Promise<void> {
  const { speed, spec } = readRunState(player.runId);
  player.pause();
  await player.seek(from);
  document.querySelector("main")?.scrollIntoView({ block: "nearest" });
  player.setSpeed(SLOW);
  player.play();
  const off = player.onFrame(({ at }) => {
    if (readRunState(player.runId).spec === spec && at >= from && at <= to + spec.config.network.latencyMax) return;
    off();
    if (readRunState(player.runId).speed === SLOW) player.setSpeed(speed);
  });
}
