/** One program: what it believes, whether that is so, where it stands, and its ways to the lock and to the file. */
import { clientName, isDown } from "../../../../engine/index.ts";
import { hasFile, isSo, knownAt, part, type ProgramReplay, valueAt } from "../../../../engine/replay.ts";
import "../../../shared/ui/css.ts";
import { levelOf } from "../level.ts";
import { useReplayFrame } from "../../../playback/replay/use.ts";
import { useWords } from "../strings.ts";
import { cardWords } from "./card-words.ts";
import { ProgramLines } from "./program-lines.tsx";
import css from "./programs.module.css";
import { Wire } from "./wire.tsx";

interface Props {
  readonly program: ProgramReplay;
  readonly side: "left" | "right" | "row";
}

export function ProgramCard({ program, side }: Props) {
  const words = useWords();
  const { replay, at } = useReplayFrame();
  const sample = valueAt(program.samples, at);
  const name = clientName(program.id);
  const [says, verdict] = cardWords(words, { ...sample, id: program.id }, replay, at);
  const belief = sample.believes ? (sample.place === 0 ? "true" : "false") : undefined;
  const token = valueAt(replay.fenced, at)
    ? (program.samples.findLast(([from, was]) => from <= at && was.token !== null)?.[1].token ?? null)
    : null;
  const version =
    replay.lab?.prize === "version" && sample.believes ? knownAt(replay, program.id, at)["version"] : undefined;
  return (
    <div className={css["program"]} data-side={side}>
      <Wire program={program} />
      <div
        className={css["card"]}
        role="group"
        aria-label={words.program(name)}
        data-belief={belief}
        data-down={isDown(sample.liveness) ? "" : undefined}
      >
        <div className={css["level"]} style={{ scale: `1 ${levelOf(sample, at)}` }} />
        <b className={css["name"]}>{name}</b>
        <ProgramLines program={program} />
        <p className={css["says"]}>{says}</p>
        <p className={css["verdict"]}>{verdict}</p>
        {token === null ? null : <b className={css["ticket"]}>{words.ticket(token)}</b>}
        {version === undefined ? null : <b className={css["ticket"]}>{words.lab.version(version)}</b>}
      </div>
      {hasFile(replay) ? <WayToFile program={program} token={token} /> : null}
    </div>
  );
}

/** Its write is a letter: ready, on its way, or turned back. */
function WayToFile({ program: { id, samples }, token }: Pick<Props, "program"> & { readonly token: string | null }) {
  const words = useWords();
  const { replay, at } = useReplayFrame();
  const trip = replay.trips.findLast((one) => (one.from === id || one.to === id) && one.at <= at);
  const gone = trip === undefined ? 0 : part(at - trip.at, trip.takes);
  const refused = isSo({ is: "refused", who: id }, replay, at);
  const shown = refused || (trip === undefined ? valueAt(samples, at).step === "write" : trip.from === id && gone < 1);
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
