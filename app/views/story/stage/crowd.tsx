/** Too many programs for cards: a tile for each, which lights up when it is woken. */
import { memo } from "react";
import { clientName, isDown } from "../../../../engine/index.ts";
import { hasBelieved, type ProgramSample, valueAt, wakeUpsAt, playbackTimeAt } from "../../../../engine/replay.ts";
import { useReplayFrame } from "../../../playback/replay/use.ts";
import { useWords } from "../strings.ts";
import { cardWords } from "./card-words.ts";
import css from "./crowd.module.css";

/** Of watching. Wake-ups that follow each other faster make a steady light, so nothing flashes. */
const LIT_SECONDS = 2.5;

export function Crowd() {
  const words = useWords();
  const { replay, at, timeScale, playbackTime } = useReplayFrame();
  return (
    <div className={css["crowd"]}>
      <ul aria-label={words.lab.programs(replay.programs.length)}>
        {replay.programs.map(({ id, samples, woken }) => {
          const sample = valueAt(samples, at);
          const last = woken.findLast((one) => one <= at);
          const count = wakeUpsAt(replay, at, id);
          return (
            <Tile
              key={id}
              name={clientName(id)}
              count={count}
              stand={standOf(
                sample,
                last !== undefined && playbackTime - playbackTimeAt(timeScale, last) < LIT_SECONDS,
              )}
              said={[...cardWords(words, { ...sample, id }, replay, at), words.lab.woken(count)].join(" ")}
            />
          );
        })}
      </ul>
      <p>
        <span>
          <b>{wakeUpsAt(replay, at).toLocaleString("en")}</b> {words.lab.wakeUps}
        </span>
        <span>
          <b>{replay.programs.filter(({ id }) => hasBelieved(replay, id, at)).length}</b> {words.lab.served}
        </span>
        <small>{words.lab.crowdLegend}</small>
      </p>
    </div>
  );
}

function standOf({ believes, place, state, liveness }: ProgramSample, isLit: boolean) {
  if (isDown(liveness)) return "down";
  if (believes) return place === 0 ? "holds" : "wrong";
  if (state === "waiting" || state === "acquiring") return isLit ? "woken" : "waits";
  return "away";
}

interface TileProps {
  readonly name: string;
  readonly count: number;
  readonly stand: ReturnType<typeof standOf>;
  readonly said: string;
}

const Tile = memo(({ name, count, stand, said }: TileProps) => (
  <li data-stand={stand} title={said}>
    <b>{name}</b> <small aria-hidden>{count}</small> <span className="heard">{said}</span>
  </li>
));
