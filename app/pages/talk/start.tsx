/** `?present&story=a,b,c`, and `talk.html`: stories one after the other, by clicker. */
import { COURSE } from "virtual:course";
import { useEffect } from "react";
import { createRoot } from "react-dom/client";
import { useStore } from "zustand";
import { pickLang } from "../../i18n/lang.ts";
import type { StoryBundle } from "../../playback/replay/bundle.ts";
import { keepTime } from "../../playback/replay/clock.ts";
import { callEngine } from "../../playback/engine/loader.ts";
import { speak, useWords } from "../../views/story/strings.ts";
import { currentTheme } from "../../shared/ui/theme.ts";
import { Chooser } from "./chooser.tsx";
import { Presentation } from "../../playback/replay/presentation.ts";
import css from "./slide.module.css";
import { Slide } from "./slide.tsx";
import { SpeakerWindow } from "./speaker.tsx";
import { Talk } from "./talk.ts";
import { oneLine, useTalkWords } from "./words.ts";

export async function startTalk(root: HTMLElement): Promise<void> {
  const html = document.documentElement;
  const given = new URLSearchParams(`${location.hash.slice(1)}&${location.search.slice(1)}`);
  html.dataset["theme"] = given.get("theme") ?? currentTheme();
  speak(pickLang([given.get("lang"), ...navigator.languages]));
  html.lang = useWords.getState().lang;
  addEventListener("hashchange", () => location.reload());
  const ids = [...new Set((given.get("story") ?? html.dataset["story"])?.split(","))];
  const unknown = ids.filter((id) => COURSE.every((story) => story.id !== id));
  if (ids.length === 0 || unknown.length > 0) return createRoot(root).render(<Chooser unknown={unknown} />);
  const bundles = await Promise.all(ids.flatMap((id) => COURSE.find((story) => story.id === id)?.load() ?? []));
  const talk = new Talk(bundles.map((bundle) => presentationOf(bundle.default as StoryBundle)));
  await talk.begin(Number(given.get("stop")) || 1);
  html.dataset["view"] = "talk";
  addEventListener("keydown", (event) => talk.press(event));
  createRoot(root).render(<Hall talk={talk} minutes={Number(given.get("minutes"))} />);
}

function presentationOf(bundle: StoryBundle): Presentation {
  const moves = !matchMedia("(prefers-reduced-motion: reduce)").matches;
  const presentation = new Presentation(
    bundle,
    (plot, own) => callEngine((engine) => engine.recordReplay(plot, own)),
    moves,
  );
  keepTime(presentation);
  return presentation;
}

function Hall({ talk, minutes }: { readonly talk: Talk; readonly minutes: number }) {
  const [words, { blocked }] = [useWords(), useTalkWords()];
  const { presentation, black, notes } = useStore(talk.store);
  const stop = useStore(presentation.way, (way) => way.stop);
  const { title } = useStore(presentation.store, ({ chapter }) => chapter);
  useEffect(() => {
    document.title = `${oneLine(words.of(title))} · Lockstep`;
  }, [title, words]);
  useEffect(() => {
    // A page that is loaded again in mid-talk is where it was.
    const fragment = new URLSearchParams(location.hash.slice(1));
    fragment.set("stop", String(talk.stopsBefore(presentation) + stop + 1));
    history.replaceState(null, "", `#${String(fragment).replaceAll("%2C", ",")}`);
    presentation.prepare();
  }, [talk, presentation, stop]);
  return (
    <>
      <Slide key={presentation.story.id} presentation={presentation} notice={notes === "blocked" ? blocked : null} />
      {black ? <div className={css["black"]} data-black /> : null}
      {notes === null || notes === "blocked" ? null : <SpeakerWindow talk={talk} into={notes} minutes={minutes} />}
    </>
  );
}
