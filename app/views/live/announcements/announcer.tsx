/** Watches a live run and its headline, and writes each announcement into the live region. */
import { useEffect, useEffectEvent, useState } from "react";
import { useLanguage } from "../../../i18n/use-text.ts";
import type { LivePlayback } from "../../../playback/live/controls.ts";
import { isSteppedByLines } from "../../../playback/live/line-steps.ts";
import { useThrottledView } from "../../../playback/live/use-throttled.ts";
import { usePlayer, useRunState } from "../../../playback/live/use.ts";
import { readRunState } from "../../../playback/store/run-state.ts";
import { useStepNote } from "../debugger/step-note.ts";
import { announce, type Heard, isSuperseded, isUndone, type Moment } from "./announce.ts";

/** A browser passes on only the last of several quick changes, so the news of a playing run is collected for this long. */
const COLLECTED_MS = 500;

/** This outlives the component, so that a switch between two views of a run repeats nothing. */
const heardFrom = new WeakMap<LivePlayback, Heard>();

interface Latest {
  readonly serial: number;
  readonly text: string;
  /** The run when the text was announced. */
  readonly moment?: Moment;
}

export default function Announcer({ headline }: Pick<Moment, "headline">) {
  const player = usePlayer();
  const language = useLanguage();
  // The headline is made from this view too, so an event and its headline arrive together.
  const view = useThrottledView();
  const playing = useRunState((state) => state.playing);
  const lastStep = useRunState((state) => state.lastStep);
  const clientStep = useStepNote();
  const [latest, setLatest] = useState<Latest>({ serial: 0, text: "" });
  // A reader can come back to the region, so it must not keep what is no longer true.
  const isOutdated = useRunState((state) => latest.moment !== undefined && isUndone(latest.moment.state, state));
  if (isOutdated) setLatest({ serial: latest.serial, text: "" });

  const update = useEffectEvent((): void => {
    const state = readRunState(player.runId);
    // When a link has loaded, the view on screen is still behind, and the rest of the link would count as news.
    if (!state.playing && view.n !== state.view.n) return;
    const isInDebugger = lastStep !== undefined && isSteppedByLines(player, lastStep.kind);
    const moment = { state, view, headline, clientStep, isInDebugger };
    const { text, heard } = announce(heardFrom.get(player), moment, language);
    heardFrom.set(player, heard);
    if (text !== "") setLatest(({ serial }) => ({ serial: serial + 1, text, moment }));
    else if (latest.moment && isSuperseded(latest.text, latest.moment, moment))
      setLatest({ serial: latest.serial, text: "" });
  });

  useEffect(() => {
    const timer = playing ? setInterval(update, COLLECTED_MS) : undefined;
    return () => clearInterval(timer);
  }, [playing]);

  // A first look, and each change of a paused run, need no collecting. They only wait until all stores have rendered.
  useEffect(() => {
    const timer = playing && heardFrom.has(player) ? undefined : setTimeout(update);
    return () => clearTimeout(timer);
  });

  // A new element is announced even if it has the words of the one before it.
  return <p key={latest.serial}>{latest.text}</p>;
}
