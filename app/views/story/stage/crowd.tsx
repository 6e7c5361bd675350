/** Too many programs for cards: a tile for each, which lights up when it is woken. */
import { memo } from "react";
import { clientName, isDown } from "../../../../engine/index.ts";
import { hasBelieved, type ProgramShot, valueAt, wakeUpsAt, watchedAt } from "../../../../engine/replay.ts";
import { useMoment } from "../../../playback/replay/use.ts";
import { useWords } from "../strings.ts";
import { cardWords } from "./card-words.ts";
import css from "./crowd.module.css";

/** Of watching. Wake-ups that follow each other faster make a steady light, so nothing flashes. */
const LIT_SECONDS = 2.5;

export function Crowd() {
  const words = useWords();
  const { film, at, ruler, watched } = useMoment();
  return (
    <div className={css["crowd"]}>
      <ul aria-label={words.lab.programs(film.programs.length)}>
        {film.programs.map(({ id, shots, woken }) => {
          const shot = valueAt(shots, at);
          const last = woken.findLast((one) => one <= at);
          const count = wakeUpsAt(film, at, id);
          return (
            <Tile
              key={id}
              name={clientName(id)}
              count={count}
              stand={standOf(shot, last !== undefined && watched - watchedAt(ruler, last) < LIT_SECONDS)}
              said={[...cardWords(words, { ...shot, id }, film, at), words.lab.woken(count)].join(" ")}
            />
          );
        })}
      </ul>
      <p>
        <span>
          <b>{wakeUpsAt(film, at).toLocaleString("en")}</b> {words.lab.wakeUps}
        </span>
        <span>
          <b>{film.programs.filter(({ id }) => hasBelieved(film, id, at)).length}</b> {words.lab.served}
        </span>
        <small>{words.lab.crowdLegend}</small>
      </p>
    </div>
  );
}

function standOf({ believes, place, state, liveness }: ProgramShot, isLit: boolean) {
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
