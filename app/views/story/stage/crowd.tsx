/** Shows many clients as small tiles instead of cards. A tile lights up when its client is notified. */
import { memo } from "react";
import { clientName, isDown } from "../../../../engine/index.ts";
import { hasBelieved, playbackTimeAt, type ProgramSample, valueAt, wakeUpsAt } from "../../../../engine/replay.ts";
import { useReplayFrame } from "../../../playback/replay/use.ts";
import { useStoryStrings } from "../messages.ts";
import { cardText } from "./card-text.ts";
import css from "./crowd.module.css";

/** In playback time. Faster notifications merge into a steady light, so nothing flashes. */
const LIT_SECONDS = 2.5;

export function Crowd() {
  const strings = useStoryStrings();
  const { replay, at, timeScale, playbackTime } = useReplayFrame();
  return (
    <div className={css["crowd"]}>
      <ul aria-label={strings.lab.programs(replay.programs.length)}>
        {replay.programs.map(({ id, samples, notifiedAt }) => {
          const sample = valueAt(samples, at);
          const last = notifiedAt.findLast((one) => one <= at);
          const count = wakeUpsAt(replay, at, id);
          return (
            <Tile
              key={id}
              name={clientName(id)}
              count={count}
              displayState={displayStateOf(
                sample,
                last !== undefined && playbackTime - playbackTimeAt(timeScale, last) < LIT_SECONDS,
              )}
              description={[...cardText(strings, { ...sample, id }, replay, at), strings.lab.woken(count)].join(" ")}
            />
          );
        })}
      </ul>
      <p>
        <span>
          <b>{wakeUpsAt(replay, at).toLocaleString("en")}</b> {strings.lab.wakeUps}
        </span>
        <span>
          <b>{replay.programs.filter(({ id }) => hasBelieved(replay, id, at)).length}</b> {strings.lab.served}
        </span>
        <small>{strings.lab.crowdLegend}</small>
      </p>
    </div>
  );
}

function displayStateOf({ believes, place, state, liveness }: ProgramSample, isLit: boolean) {
  if (isDown(liveness)) return "down";
  if (believes) return place === 0 ? "holds" : "wrong";
  if (state === "waiting" || state === "acquiring") return isLit ? "woken" : "waits";
  return "away";
}

interface TileProps {
  readonly name: string;
  readonly count: number;
  readonly displayState: ReturnType<typeof displayStateOf>;
  readonly description: string;
}

const Tile = memo(({ name, count, displayState, description }: TileProps) => (
  <li data-stand={displayState} title={description}>
    <b>{name}</b> <small aria-hidden>{count}</small> <span className="sr-only">{description}</span>
  </li>
));
