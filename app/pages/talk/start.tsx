/** `?present&story=a,b,c`, and `talk.html`: stories one after the other, by clicker. */
import { useEffect } from "react";
import { useStore } from "zustand";
import { oneLine } from "../../i18n/messages.ts";
import { setLang } from "../../i18n/store.ts";
import { computeOnWorker } from "../../playback/engine/loader.ts";
import { createPresentation } from "../../playback/replay/create-presentation.ts";
import { asTheme, currentTheme, setTheme } from "../../shared/ui/theme.ts";
import { parseParams, setFragmentParam } from "../../shared/url/location.ts";
import { ownStory } from "../../shared/url/site.ts";
import { renderRoot } from "../../views/boundary/error-boundary.tsx";
import { useWords } from "../../views/story/strings.ts";
import { loadStoryBundle, STORY_IDS } from "../load-story.ts";
import { Chooser } from "./chooser.tsx";
import { useTalkWords } from "./messages.ts";
import css from "./slide.module.css";
import { Slide } from "./slide.tsx";
import { SpeakerWindow } from "./speaker.tsx";
import { Talk } from "./talk.ts";

export async function startTalk(root: HTMLElement): Promise<void> {
  const html = document.documentElement;
  const given = parseParams(location.hash, location.search);
  setTheme(asTheme(given.get("theme")) ?? currentTheme());
  setLang(given.get("lang"));
  addEventListener("hashchange", () => location.reload());
  const ids = [...new Set((given.get("story") ?? ownStory())?.split(","))];
  const unknown = ids.filter((id) => !STORY_IDS.includes(id));
  if (ids.length === 0 || unknown.length > 0) return void renderRoot(root, <Chooser unknown={unknown} />);
  const bundles = await Promise.all(ids.map(loadStoryBundle));
  const talk = new Talk(bundles.map((bundle) => createPresentation(bundle, computeOnWorker)));
  await talk.begin(Number(given.get("stop")) || 1);
  html.dataset["view"] = "talk";
  addEventListener("keydown", (event) => talk.press(event));
  renderRoot(root, <Hall talk={talk} minutes={Number(given.get("minutes"))} />);
}

function Hall({ talk, minutes }: { readonly talk: Talk; readonly minutes: number }) {
  const [words, { blocked }] = [useWords(), useTalkWords()];
  const { presentation, black, notes } = useStore(talk.store);
  const stop = useStore(presentation.progress, (way) => way.stop);
  const { title } = useStore(presentation.store, ({ chapter }) => chapter);
  useEffect(() => {
    document.title = `${oneLine(words.of(title))} · Lockstep`;
  }, [title, words]);
  useEffect(() => {
    // A page that is loaded again in mid-talk is where it was.
    setFragmentParam("stop", String(talk.stopsBefore(presentation) + stop + 1));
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
