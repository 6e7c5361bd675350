/** A slider with its coloured track, and the sentence that states the outcome of the run on screen. */
import { useId } from "react";
import { useStore } from "zustand";
import { present, SECOND } from "../../../engine/index.ts";
import type { SliderValue, ScriptedStory } from "../../../engine/api/replay.ts";
import { useMessages } from "../../i18n/store.ts";
import type { SliderPlayback } from "../../playback/replay/controls.ts";
import { useReplayState } from "../../playback/replay/use.ts";
import "../../shared/ui/css.ts";
import { useStoryStrings } from "../stage/words/messages.ts";
import css from "./slider.module.css";
import { SLIDER_MESSAGES } from "./messages.ts";

const SIGNS: Readonly<Record<SliderValue["tone"], string>> = { good: "✓", warn: "!", bad: "✕" };
/** A slider with at most this many values labels all of them. */
const TICKS_MAX = 10;

interface Props {
  readonly player: SliderPlayback;
  readonly disabled?: boolean;
}

export function SliderInput({ player, disabled = false }: Props) {
  const [{ of }, { colon }, id] = [useStoryStrings(), useMessages(SLIDER_MESSAGES), useId()];
  const { values, extent } = player.control;
  const { first, from, to } = useReplayState(({ chapter }) => chapter);
  const index = useStore(player.slider, ({ wanted }) => wanted) ?? first;
  const isPrepared = useStore(player.slider, (state) => state.isPrepared);
  const { label } = present(values[index], "a value");
  const last = values.length - 1;
  const zones = zonesOf(player.story, values);
  const legend = zones.filter((zone) => zone === zones.find(({ outcome }) => outcome === zone.outcome));
  // A short scale names every value, and its unit once. A long one names its ends, and where a wide zone begins.
  const isShort = last < TICKS_MAX;
  const isEnd = (i: number): boolean => i === 0 || i === last;
  const isBesideEnd = (i: number): boolean => i === 1 || i === last - 1;
  const beginsWideZone = (i: number): boolean => zones.some((zone) => zone.first === i && zone.last > i);
  const hasTick = (i: number): boolean => isShort || isEnd(i) || (beginsWideZone(i) && !isBesideEnd(i));
  const onLanes = (seconds: number): string => `${(100 * (seconds * SECOND - from)) / (to - from)}%`;
  const place = (i: number): string => `${(100 * Math.max(0, Math.min(last, i))) / last}%`;
  return (
    <div className={css["control"]} data-shown={first} data-prepared={isPrepared ? "" : undefined}>
      <label htmlFor={id}>{of(label)}</label>
      <div
        className={css["scale"]}
        data-aligned={extent ? "" : undefined}
        style={extent && { "--from": onLanes(extent[0]), "--to": onLanes(extent[1]) }}
      >
        <div className={css["track"]}>
          {zones.map((zone) => (
            <i
              key={zone.first}
              data-tone={zone.tone}
              style={{ left: place(zone.first - 0.5), right: place(last - zone.last - 0.5) }}
            />
          ))}
          <input
            id={id}
            type="range"
            max={last}
            value={index}
            disabled={disabled}
            aria-valuetext={of(label) + colon + of(present(player.story.script.scenes[index], "a scene").title)}
            onPointerEnter={() => player.warmUp()}
            onFocus={() => player.warmUp()}
            onChange={({ target }) => void player.choose(target.valueAsNumber)}
          />
          {values.map(
            ({ value, tick }, i) =>
              hasTick(i) && (
                <small key={value} style={{ left: place(i) }} aria-hidden>
                  {isShort && i < last ? value : tick}
                </small>
              ),
          )}
        </div>
      </div>
      <Sentence player={player} isLoading={index !== first} />
      {/* Right under the track, each name would seem to label the band above it. */}
      <ul className={css["legend"]}>
        {legend.map(({ first: key, tone, title }) => (
          <li key={key} data-tone={tone}>
            <i aria-hidden />
            <span aria-hidden>{SIGNS[tone]}</span> {of(title)}
          </li>
        ))}
      </ul>
    </div>
  );
}

/** The stretches of the track that have one outcome. */
function zonesOf({ script: { scenes } }: ScriptedStory, values: readonly SliderValue[]) {
  const starts = [...values.keys()].filter((i) => values[i]?.outcome !== values[i - 1]?.outcome);
  return starts.map((first, i) => ({
    first,
    last: (starts[i + 1] ?? values.length) - 1,
    tone: present(values[first], "a value").tone,
    outcome: present(values[first], "a value").outcome,
    title: present(scenes[first], "a scene").title,
  }));
}

/** Keeps a number and its unit on one line. */
const withUnits = (text: string): string => text.replaceAll(/(?<=\d) (?=m?s\b)/g, "\u00a0");

/** It is as tall as the longest sentence, so that nothing moves with the slider. */
function Sentence({ player, isLoading }: Pick<Props, "player"> & { readonly isLoading: boolean }) {
  const [strings, { colon, loading }] = [useStoryStrings(), useMessages(SLIDER_MESSAGES)];
  const { of } = strings;
  const scene = useReplayState(({ chapter, scene }) => chapter.scenes[scene]);
  const failed = useReplayState((state) => state.failed);
  const tone = player.control.values[scene?.index ?? -1]?.tone;
  return (
    <div className={css["sentence"]}>
      {player.story.script.scenes.map(({ title, text }, i) => (
        <p key={i} aria-hidden data-title={of(title) + colon} data-words={withUnits(of(text))} />
      ))}
      <p role="status">
        {failed || !scene ? (
          strings.failed
        ) : isLoading ? (
          loading
        ) : (
          <>
            <b data-tone={tone}>{of(scene.title) + (tone ? colon : " ")}</b>
            {withUnits(of(scene.text))}
          </>
        )}
      </p>
    </div>
  );
}
