/** Starts a talk (`?present&story=a,b,c` or `talk.html`), which plays several stories under a clicker's control. */
import { useEffect } from "react";
import { useStore } from "zustand";
import { topicAndTitle } from "../../i18n/messages.ts";
import { setLang } from "../../i18n/store.ts";
import { computeOnWorker } from "../../playback/engine/loader.ts";
import type { StoryBundle } from "../../playback/playback.ts";
import { createPresentation } from "../../playback/replay/create-presentation.ts";
import { onDroppedFile } from "../../shared/ui/dropped-files.ts";
import { asTheme, currentTheme, setTheme } from "../../shared/ui/theme.ts";
import { usePageTitle } from "../../shared/ui/use-page-title.ts";
import { parseParams, setFragmentParam } from "../../shared/url/location.ts";
import { renderRoot } from "../../views/boundary/error-boundary.tsx";
import { useStoryStrings } from "../../views/stage/words/messages.ts";
import { loadViewsFor } from "../../views/story/lazy-views.ts";
import { Chooser } from "./chooser.tsx";
import { TalkControls } from "./controls.tsx";
import { type Leave, usualExit } from "./leave.ts";
import { useTalkStrings } from "./messages.ts";
import css from "./slide.module.css";
import { Slide } from "./slide.tsx";
import { SpeakerWindow } from "./speaker.tsx";
import { storiesIn } from "./stories.ts";
import { Talk } from "./talk.ts";

/**
 * @param stories the stories to present. Default: those that the URL names.
 * @param lang the language, unless the URL names one
 * @param leave ends the talk
 */
export async function startTalk(
  root: HTMLElement,
  stories?: readonly StoryBundle[],
  lang?: string,
  leave: Leave | undefined = usualExit(),
): Promise<void> {
  const html = document.documentElement;
  const given = parseParams(location.hash, location.search);
  setTheme(asTheme(given.get("theme")) ?? currentTheme());
  setLang(given.get("lang") ?? lang);
  addEventListener("hashchange", () => location.reload());
  const bundles = stories ?? (await storiesIn(given));
  if ("why" in bundles || "unknown" in bundles) return void renderRoot(root, <Chooser reason={bundles} />);
  // An exported file may be shown where nobody can answer, and a released one keeps its number of clicks.
  const asks = stories === undefined && !("talk" in html.dataset);
  const talk = new Talk(
    bundles.map((bundle) => createPresentation(bundle, computeOnWorker, { loadViews: loadViewsFor, asks })),
    leave,
  );
  await talk.begin(given.get("stop"));
  html.dataset["view"] = "talk";
  addEventListener("keydown", (event) => talk.press(event));
  addEventListener("click", (event) => talk.click(event));
  // A browser would show a dropped file in place of the talk.
  onDroppedFile(() => undefined);
  renderRoot(root, <AudienceView talk={talk} minutes={Number(given.get("minutes"))} />);
}

function AudienceView({ talk, minutes }: { readonly talk: Talk; readonly minutes: number }) {
  const [strings, { blocked }] = [useStoryStrings(), useTalkStrings()];
  const { presentation, black, notes } = useStore(talk.store);
  const stop = useStore(presentation.progress, (direction) => direction.stop);
  const { title } = useStore(presentation.store, ({ chapter }) => chapter);
  usePageTitle(topicAndTitle(presentation.story.script.topic, title, strings.lang));
  useEffect(() => {
    // Store the position in the URL, so that a reload resumes the talk.
    setFragmentParam("stop", talk.nameOf(presentation, stop));
    presentation.prepare();
  }, [talk, presentation, stop]);
  return (
    <>
      <Slide key={presentation.story.id} presentation={presentation} notice={notes === "blocked" ? blocked : null} />
      <TalkControls talk={talk} />
      {black ? <div className={css["black"]} data-black /> : null}
      {notes === null || notes === "blocked" ? null : <SpeakerWindow talk={talk} into={notes} minutes={minutes} />}
    </>
  );
}
