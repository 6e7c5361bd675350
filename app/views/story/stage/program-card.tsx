/** One client's card: its belief, whether that is true, its current step, and its links to the lock and the file. */
import "../../../shared/ui/css.ts";
import { clientName } from "../../../../engine/index.ts";
import {
  clampedRatio,
  hasFile,
  isUnreachable,
  isWriteRefused,
  variablesAt,
  playbackTimeAt,
  type ProgramReplay,
  valueAt,
} from "../../../../engine/api/replay.ts";
import { useReplayFrame, useReplayPlayback } from "../../../playback/replay/use.ts";
import { withLabelText } from "../../../shared/link/labels.ts";
import { ClientCard } from "../../stage/lock/client-card.tsx";
import { useStoryStrings } from "../../stage/words/strings.ts";
import { cardAt } from "./card-text.ts";
import { leaseFraction } from "./file-state.ts";
import { ProgramLines } from "./program-lines.tsx";
import css from "./programs.module.css";
import { Requests } from "./record/requests.tsx";
import { CARD_LETTERS, shortLabel } from "./short-label.ts";
import { useHighlight } from "./use-highlight.ts";
import { useLabels } from "./use-labels.ts";

interface Props {
  readonly program: ProgramReplay;
  readonly side: "left" | "right" | "row";
}

export function ProgramCard({ program, side }: Props) {
  const strings = useStoryStrings();
  const { replay, at } = useReplayFrame();
  const highlighted = useHighlight();
  const sample = valueAt(program.samples, at);
  const name = clientName(program.id);
  const labels = useLabels();
  const label = labels[name];
  const card = cardAt(strings, { ...sample, id: program.id }, replay, at);
  const token = valueAt(replay.fenced, at)
    ? (program.samples.findLast(([from, was]) => from <= at && was.token !== null)?.[1].token ?? null)
    : null;
  const version =
    replay.account.subject === "version" && card.isTrue !== undefined
      ? variablesAt(replay, program.id, at)["version"]
      : undefined;
  return (
    <div className={css["program"]} data-side={side}>
      <Wire program={program} />
      <ClientCard
        card={card}
        label={withLabelText(strings.program(name), label)}
        highlighted={highlighted(name)}
        badge={name}
        className={css["card"]}
        level={{ style: { "--level": leaseFraction(sample, at) } }}
        position={<ProgramLines program={program} />}
      >
        {label && (
          <small className={css["label"]} data-label aria-hidden>
            {shortLabel(labels, name, CARD_LETTERS[side === "row" ? "row" : "pair"])}
          </small>
        )}
        {token === null ? null : <b className={css["token"]}>{strings.token(token)}</b>}
        {version === undefined ? null : <b className={css["token"]}>{strings.lab.version(version)}</b>}
      </ClientCard>
      <Requests id={program.id} />
      {hasFile(replay) ? <WritePath program={program} token={token} /> : null}
    </div>
  );
}

/** Draws the client's write as an envelope that is ready, in flight or rejected. */
function WritePath({ program: { id, samples }, token }: Pick<Props, "program"> & { readonly token: string | null }) {
  const strings = useStoryStrings();
  const { replay, at } = useReplayFrame();
  const sent = replay.messages.findLast((one) => (one.from === id || one.to === id) && one.at <= at);
  const progress = sent === undefined ? 0 : clampedRatio(at - sent.at, sent.duration);
  const refused = isWriteRefused(replay, id, at);
  const shown = refused || (sent ? sent.from === id && progress < 1 : valueAt(samples, at).write !== undefined);
  return (
    <div className={css["toFile"]} data-used={sent !== undefined && !refused ? "" : undefined} aria-hidden>
      {shown ? (
        <span
          className={css["letter"]}
          data-refused={refused ? "" : undefined}
          style={{ "--way": refused ? 1 - progress * 0.6 : progress }}
        >
          <svg viewBox="0 0 24 17">
            <rect width="24" height="17" rx="2.5" />
            <path d={refused ? "m8 4.5 8 8m0-8-8 8" : "m2 2.5 10 7.5 10-7.5"} />
          </svg>
          <b>
            {token === null ? strings[sent?.isRead ? "readBy" : "update"](clientName(id)) : strings.token(token)}{" "}
            {refused ? strings.refused : null}
          </b>
        </span>
      ) : null}
    </div>
  );
}

/** In playback time. A message with a shorter flight is not drawn, because it would flicker. */
const VISIBLE_SECONDS_MIN = 0.15;
const LOST_MARKER_SECONDS = 5;

/** A client's connection to the servers, with the message that is on it. */
function Wire({ program: { id, samples, wire } }: { readonly program: ProgramReplay }) {
  const strings = useStoryStrings();
  const { replay, at, timeScale, playbackTime } = useReplayFrame();
  // Requests are labelled if the story shows the program's own lines, unless a list on the wire has them.
  const showsLabels = useReplayPlayback().story.script.staging?.lines !== undefined && replay.closeUp === undefined;
  const isCut = isUnreachable(replay, id, at);
  const isLost = wire.some(
    (one) => one.lost && one.at <= at && playbackTime - playbackTimeAt(timeScale, one.at) < LOST_MARKER_SECONDS,
  );
  const sent = wire.find((one) => one.at <= at && at < one.at + one.duration);
  const seconds = sent ? playbackTimeAt(timeScale, sent.at + sent.duration) - playbackTimeAt(timeScale, sent.at) : 0;
  const progress = sent ? clampedRatio(at - sent.at, sent.duration) : 0;
  const way = sent?.requestName === null ? 1 - progress : progress;
  return (
    <div
      className={css["toLock"]}
      data-holds={valueAt(samples, at).place === 0 && !isCut ? "" : undefined}
      data-broken={isCut || isLost ? "" : undefined}
    >
      {isCut || isLost ? (
        <b className={css["break"]}>✕ {isCut ? strings.split : strings.lost}</b>
      ) : seconds >= VISIBLE_SECONDS_MIN ? (
        <span className={css["signal"]} style={{ "--way": way }} aria-hidden>
          {showsLabels ? sent?.requestName : null}
        </span>
      ) : null}
    </div>
  );
}
