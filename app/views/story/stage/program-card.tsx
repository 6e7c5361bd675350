/** One client's card: its belief, whether that is true, its current step, and its links to the lock and the file. */
import "../../../shared/ui/css.ts";
import { clientName, isDown } from "../../../../engine/index.ts";
import {
  clampedRatio,
  hasFile,
  holdsAt,
  variablesAt,
  playbackTimeAt,
  type ProgramReplay,
  valueAt,
} from "../../../../engine/replay.ts";
import { useReplayFrame, useReplayPlayback } from "../../../playback/replay/use.ts";
import { useStoryStrings } from "../messages.ts";
import { cardText } from "./card-text.ts";
import { levelOf } from "./file-state.ts";
import { ProgramLines } from "./program-lines.tsx";
import css from "./programs.module.css";

interface Props {
  readonly program: ProgramReplay;
  readonly side: "left" | "right" | "row";
}

export function ProgramCard({ program, side }: Props) {
  const strings = useStoryStrings();
  const { replay, at } = useReplayFrame();
  const sample = valueAt(program.samples, at);
  const name = clientName(program.id);
  const [says, verdict] = cardText(strings, { ...sample, id: program.id }, replay, at);
  const belief = sample.believes ? (sample.place === 0 ? "true" : "false") : undefined;
  const token = valueAt(replay.fenced, at)
    ? (program.samples.findLast(([from, was]) => from <= at && was.token !== null)?.[1].token ?? null)
    : null;
  const version =
    replay.lab?.goal === "version" && sample.believes ? variablesAt(replay, program.id, at)["version"] : undefined;
  return (
    <div className={css["program"]} data-side={side}>
      <Wire program={program} />
      <div
        className={css["card"]}
        role="group"
        aria-label={strings.program(name)}
        data-belief={belief}
        data-down={isDown(sample.liveness) ? "" : undefined}
      >
        <div className={css["level"]} style={{ scale: `1 ${levelOf(sample, at)}` }} />
        <b className={css["name"]}>{name}</b>
        <ProgramLines program={program} />
        <p className={css["says"]}>{says}</p>
        <p className={css["verdict"]}>{verdict}</p>
        {token === null ? null : <b className={css["ticket"]}>{strings.ticket(token)}</b>}
        {version === undefined ? null : <b className={css["ticket"]}>{strings.lab.version(version)}</b>}
      </div>
      {hasFile(replay) ? <WritePath program={program} token={token} /> : null}
    </div>
  );
}

/** Draws the client's write as an envelope that is ready, in flight or rejected. */
function WritePath({ program: { id, samples }, token }: Pick<Props, "program"> & { readonly token: string | null }) {
  const strings = useStoryStrings();
  const { replay, at } = useReplayFrame();
  const sent = replay.messages.findLast((one) => (one.from === id || one.to === id) && one.at <= at);
  const gone = sent === undefined ? 0 : clampedRatio(at - sent.at, sent.takes);
  const refused = holdsAt({ is: "refused", who: id }, replay, at);
  const shown = refused || (sent === undefined ? valueAt(samples, at).step === "write" : sent.from === id && gone < 1);
  return (
    <div className={css["toFile"]} data-used={sent !== undefined && !refused ? "" : undefined} aria-hidden>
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
            {token === null ? strings.update(clientName(id)) : strings.ticket(token)} {refused ? strings.refused : null}
          </b>
        </span>
      ) : null}
    </div>
  );
}

/** In playback seconds: faster messages would flicker, and a lost message's marker stays this long. */
const SEEN_MIN = 0.15;
const LOST_STAYS = 5;

/** A client's connection to the servers, with the message that is on it. */
function Wire({ program: { id, samples, wire } }: { readonly program: ProgramReplay }) {
  const strings = useStoryStrings();
  const { replay, at, timeScale, playbackTime } = useReplayFrame();
  // Requests are labelled if the story shows the program's own lines.
  const named = useReplayPlayback().story.script.staging?.lines !== undefined;
  const isCut = holdsAt({ is: "unreachable", who: id }, replay, at);
  const isLost = wire.some(
    (one) => one.lost && one.at <= at && playbackTime - playbackTimeAt(timeScale, one.at) < LOST_STAYS,
  );
  const signal = wire.find((one) => one.at <= at && at < one.at + one.takes);
  const isVisible =
    signal && playbackTimeAt(timeScale, signal.at + signal.takes) - playbackTimeAt(timeScale, signal.at) >= SEEN_MIN;
  const gone = signal ? clampedRatio(at - signal.at, signal.takes) : 0;
  return (
    <div
      className={css["toLock"]}
      data-holds={valueAt(samples, at).place === 0 && !isCut ? "" : undefined}
      data-broken={isCut || isLost ? "" : undefined}
    >
      {isCut || isLost ? (
        <b className={css["break"]}>✕ {isCut ? strings.split : strings.lost}</b>
      ) : isVisible === true ? (
        <span className={css["signal"]} style={{ "--way": signal?.asks === null ? 1 - gone : gone }} aria-hidden>
          {named ? signal?.asks : null}
        </span>
      ) : null}
    </div>
  );
}
