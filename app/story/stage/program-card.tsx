/** One program: what it believes, whether that is so, where it stands, and its ways to the lock and to the file. */
import { clientName, SECOND } from "../../../engine/index.ts";
import { isSo, part, type ProgramFilm, spansOf, valueAt } from "../../../engine/telling.ts";
import "../../ui/css.ts";
import { levelOf } from "../level.ts";
import { useMoment } from "../use.ts";
import { useWords } from "../words.ts";
import { cardWords } from "./card-words.ts";
import css from "./programs.module.css";

interface Props {
  readonly program: ProgramFilm;
  readonly side: "left" | "right";
}

export function ProgramCard({ program, side }: Props) {
  const words = useWords();
  const { film, at } = useMoment();
  const shot = valueAt(program.shots, at);
  const name = clientName(program.id);
  const [says, verdict] = cardWords(words, { ...shot, id: program.id }, film, at);
  const belief = shot.believes ? (shot.place === 0 ? "true" : "false") : undefined;
  const token = valueAt(film.fenced, at)
    ? (program.shots.findLast(([from, was]) => from <= at && was.token !== null)?.[1].token ?? null)
    : null;
  return (
    <div className={css["program"]} data-side={side}>
      <div className={css["toLock"]} data-holds={shot.place === 0 ? "" : undefined} />
      <div className={css["card"]} role="group" aria-label={words.program(name)} data-belief={belief}>
        <div className={css["level"]} style={{ scale: `1 ${shot.believes ? levelOf(shot, at) : 0}` }} />
        <b className={css["name"]}>{name}</b>
        <Lines program={program} />
        <p className={css["says"]}>{says}</p>
        <p className={css["verdict"]}>{verdict}</p>
        {token === null ? null : <b className={css["ticket"]}>{words.ticket(token)}</b>}
      </div>
      <WayToFile program={program} token={token} />
    </div>
  );
}

/** Its program in two lines, and where between them it froze. */
function Lines({ program: { id, shots } }: Pick<Props, "program">) {
  const words = useWords();
  const { film, at } = useMoment();
  const got = shots.some(([from, { believes }]) => from <= at && believes);
  const write = film.writes.findLast((one) => one.client === id && one.at <= at);
  const frozen = spansOf(shots, Number.POSITIVE_INFINITY, ({ liveness }) => liveness === "paused").find(
    ({ from, to }) => from <= at && at < to,
  );
  return (
    <ol className={css["lines"]}>
      <li data-mark={got ? "✓" : "→"}>{words.getLock}</li>
      {frozen === undefined ? null : (
        <li data-mark="‖" className={css["frozen"]}>
          {words.frozenHere(Math.floor((at - frozen.from) / SECOND))}
        </li>
      )}
      <li data-mark={write === undefined ? (got ? "→" : "·") : write.taken ? "✓" : "✕"}>{words.writeFile}</li>
    </ol>
  );
}

/** Its write is a letter: ready, on its way, or turned back. */
function WayToFile({ program: { id, shots }, token }: Pick<Props, "program"> & { readonly token: string | null }) {
  const words = useWords();
  const { film, at } = useMoment();
  const trip = film.trips.findLast((one) => (one.from === id || one.to === id) && one.at <= at);
  const gone = trip === undefined ? 0 : part(at - trip.at, trip.takes);
  const refused = isSo({ is: "refused", who: id }, film, at);
  const shown = refused || (trip === undefined ? valueAt(shots, at).step === "write" : trip.from === id);
  return (
    <div className={css["toFile"]} data-used={trip !== undefined && !refused ? "" : undefined} aria-hidden>
      {shown ? (
        <span
          className={css["letter"]}
          data-refused={refused ? "" : undefined}
          style={{ "--way": refused ? 1 - gone * 0.6 : gone }}
        >
          <svg viewBox="0 0 24 17">
            <rect width="24" height="17" rx="2.5" />
            <path d={refused ? "m8 4.5 8 8m0-8-8 8" : "m2 2.5 10 7.5 10-7.5"} />
          </svg>
          <b>
            {token === null ? words.update(clientName(id)) : words.ticket(token)} {refused ? words.refused : null}
          </b>
        </span>
      ) : null}
    </div>
  );
}
