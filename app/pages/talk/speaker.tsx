/** The speaker's window: clock, notes, the audience's view, and what the next key press will play. */
import { useEffect, useState } from "react";
import { createPortal } from "react-dom";
import { useStore } from "zustand";
import type { EvaluatedPrediction } from "../../../engine/api/replay.ts";
import type { PresentationPlayback } from "../../playback/replay/controls.ts";
import { shownQuestion } from "../../playback/replay/predictions.ts";
import { sceneIndex } from "../../playback/replay/state.ts";
import { SceneNumber } from "../../views/stage/timeline/scene-number.tsx";
import { useStoryStrings } from "../../views/stage/words/messages.ts";
import type { StoryStrings } from "../../views/stage/words/strings.ts";
import { PREDICTION_MESSAGES } from "../../views/story/prediction-messages.ts";
import { AudienceFrame } from "./audience-frame.tsx";
import { useTalkStrings } from "./messages.ts";
import { type Preview, previewOf } from "./preview.ts";
import { Slide } from "./slide.tsx";
import css from "./speaker.module.css";
import type { Talk } from "./talk.ts";

interface Props {
  readonly talk: Talk;
  readonly into: HTMLElement;
  readonly minutes: number;
}

export function SpeakerWindow({ talk, into, minutes }: Props) {
  const [strings, talkStrings] = [useStoryStrings(), useTalkStrings()];
  const { presentation, black } = useStore(talk.store);
  const scene = useStore(presentation.store, ({ chapter, scene }) => chapter.scenes[scene]);
  const index = useStore(presentation.store, sceneIndex);
  const question = useStore(presentation.store, shownQuestion);
  const coming = useStore(presentation.store, ({ chapter, scene }) =>
    presentation.asksNext() ? chapter.scenes[scene + 1]?.ask : undefined,
  );
  const next = useNext(talk, presentation);
  useEffect(() => void Object.assign(into.ownerDocument, { title: talkStrings.notes }), [into, talkStrings]);
  if (scene === undefined) return null;
  return createPortal(
    <div className={css["speaker"]}>
      <Clocks minutes={minutes} />
      <main className={css["notes"]}>
        <h1>
          <SceneNumber n={index + 1} edge={scene.edge} present /> {strings.of(question?.question ?? scene.title)}
        </h1>
        <p>{question ? answerOf(question, strings) : strings.of(scene.note ?? scene.text)}</p>
      </main>
      <aside>
        <h2>{black ? talkStrings.isBlack : talkStrings.audienceView}</h2>
        <AudienceFrame title={talkStrings.audienceView}>
          {black ? null : <Slide key={presentation.story.id} presentation={presentation} />}
        </AudienceFrame>
        {coming ? <NextQuestion ask={coming} /> : <NextStop next={next} />}
      </aside>
      <footer>
        {next && !coming ? <Strip next={next} /> : null}
        <KeyList />
      </footer>
    </div>,
    into,
  );
}

function answerOf({ choices, answer, why }: EvaluatedPrediction, { of, lang }: StoryStrings): string {
  return `${PREDICTION_MESSAGES[lang].answer(of(choices[answer] ?? ["", ""]))} ${of(why)}`;
}

function NextQuestion({ ask }: { readonly ask: EvaluatedPrediction }) {
  const { of } = useStoryStrings();
  const talkStrings = useTalkStrings();
  return (
    <>
      <h2>
        {talkStrings.next} <span>{talkStrings.question}</span>
      </h2>
      <h3>{of(ask.question)}</h3>
      <p>{ask.choices.map((label) => of(label)).join(" · ")}</p>
    </>
  );
}

function NextStop({ next }: { readonly next: Preview | undefined }) {
  const strings = useStoryStrings();
  const talkStrings = useTalkStrings();
  return (
    <>
      <h2>
        {talkStrings.next}{" "}
        <span>{next && (next.edge ? strings.edges[next.edge] : talkStrings.count(next.n, next.of))}</span>
      </h2>
      {next?.scene && <h3>{strings.of(next.scene.title)}</h3>}
      <p>{next === null ? talkStrings.last : next?.scene && strings.of(next.scene.caption ?? next.scene.text)}</p>
    </>
  );
}

/** Null at the end of the talk, and undefined while loading. */
function useNext({ presentations }: Talk, presentation: PresentationPlayback): Preview | undefined {
  const strings = useStoryStrings();
  const place = useStore(presentation.progress, ({ stop }) => stop + 1);
  const [next, setNext] = useState<Preview>();
  useEffect(() => {
    let current = true;
    const other = place in presentation.stops ? undefined : presentations[presentations.indexOf(presentation) + 1];
    void previewOf(other ?? presentation, other === undefined ? place : 0, strings)
      .catch(() => undefined)
      .then((preview) => current && setNext(preview));
    return () => {
      current = false;
    };
  }, [presentations, presentation, place, strings]);
  return next;
}

function Strip({ next: { cues, lasts } }: { readonly next: NonNullable<Preview> }) {
  const [strings, talkStrings] = [useStoryStrings(), useTalkStrings()];
  const all = [...cues, { after: lasts, lines: [{ text: talkStrings.waits, isAnomaly: false }] }];
  return (
    <ol className={css["strip"]}>
      <li style={{ flexGrow: all[0]?.after }}>
        <kbd>→</kbd>
      </li>
      {all.map(({ after, lines }, i) => (
        <li key={after} style={{ flexGrow: (all[i + 1]?.after ?? after) - after }}>
          <small>{strings.seconds(after.toFixed(0))}</small>
          {lines.slice(0, 2).map(({ text, isAnomaly }, line) => (
            <b key={line} data-danger={isAnomaly ? "" : undefined}>
              {text}
            </b>
          ))}
        </li>
      ))}
    </ol>
  );
}

function Clocks({ minutes }: Pick<Props, "minutes">) {
  const talkStrings = useTalkStrings();
  const [now, setNow] = useState(Date.now);
  const [began, setBegan] = useState(now);
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 1_000);
    return () => clearInterval(timer);
  }, []);
  const seconds = Math.round((now - began) / 1_000);
  return (
    <header>
      <button type="button" title={talkStrings.reset} onClick={() => setBegan(now)}>
        {Math.floor(seconds / 60)}:{String(seconds % 60).padStart(2, "0")}
      </button>
      {minutes > 0 ? talkStrings.of(minutes) : null}
      <time>{new Date(now).toTimeString().slice(0, 5)}</time>
      {minutes > 0 ? <progress value={seconds} max={minutes * 60} aria-label={talkStrings.of(minutes)} /> : null}
    </header>
  );
}

export function KeyList() {
  return (
    <ul className={css["keys"]}>
      {useTalkStrings().keys.map(([key, does]) => (
        <li key={key}>
          <b>{key}</b> {does}
        </li>
      ))}
    </ul>
  );
}
