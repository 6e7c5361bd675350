/** A story's slider on the site (`?control=NAME&value=N`). */
import { useEffect } from "react";
import { present } from "../../../engine/index.ts";
import { defineMessages, topicAndTitle } from "../../i18n/messages.ts";
import { useMessages } from "../../i18n/store.ts";
import { computeOnWorker } from "../../playback/engine/loader.ts";
import { type SliderPlayback, isSlider } from "../../playback/replay/controls.ts";
import { createPresentation } from "../../playback/replay/create-presentation.ts";
import { useReplayState } from "../../playback/replay/use.ts";
import { classes } from "../../shared/ui/css.ts";
import { currentTheme } from "../../shared/ui/theme.ts";
import { usePageTitle } from "../../shared/ui/use-page-title.ts";
import { queryParam, setQuery } from "../../shared/url/location.ts";
import { siteUrl } from "../../shared/url/site.ts";
import { renderRoot } from "../../views/boundary/error-boundary.tsx";
import { SliderInput, Experiment } from "../../views/slider/index.ts";
import { Header } from "../../views/header/header.tsx";
import { useStoryStrings } from "../../views/stage/words/messages.ts";
import { Transport } from "../../views/story/controls/transport.tsx";
import page from "../../views/story/page.module.css";
import { Stage } from "../../views/story/stage/stage.tsx";
import { SLIDER_NAMES, loadSliderBundle } from "../load-slider.ts";
import { PlaybackProvider } from "../playback-provider.tsx";
import { StoryHeader } from "../story/header.tsx";
import { RunLanes } from "../talk/run-lanes.tsx";
import css from "./page.module.css";

const MESSAGES = defineMessages({
  en: {
    back: "Back to the story",
    unknown: (name: string) => `There is no slider named “${name}”. The sliders are:`,
    badValue: (value: string, allowed: string) => `This slider has no value “${value}”. Its values are ${allowed}.`,
  },
  zh: {
    back: "回到场景",
    unknown: (name) => `没有名为“${name}”的滑块。现有的滑块有：`,
    badValue: (value, allowed) => `这个滑块没有“${value}”这个值。可用的值有 ${allowed}。`,
  },
});
const SHOWN_LENGTH = 40;

export async function startSlider(root: HTMLElement, name: string): Promise<void> {
  currentTheme();
  document.documentElement.dataset["view"] = "story";
  const bundle = await loadSliderBundle(name);
  const player = bundle && createPresentation(bundle, computeOnWorker);
  if (player === null || !isSlider(player)) return void renderRoot(root, <UnknownSlider name={name} />);
  const given = queryParam("value");
  const index = player.control.values.findIndex(({ value }) => String(value) === given);
  if (index >= 0) await player.choose(index);
  renderRoot(
    root,
    <PlaybackProvider playback={player}>
      <SliderPage player={player} badValue={index < 0 ? given : null} />
    </PlaybackProvider>,
  );
  requestAnimationFrame(() => setTimeout(() => player.warmUp()));
}

function SliderPage({ player, badValue }: { readonly player: SliderPlayback; readonly badValue: string | null }) {
  const [strings, messages] = [useStoryStrings(), useMessages(MESSAGES)];
  const [{ topic, title }, { values, story, downtimes }] = [player.story.script, player.control];
  const { value } = present(values[useReplayState(({ chapter }) => chapter.first)], "a value");
  usePageTitle(topicAndTitle(topic, title, strings.lang));
  useEffect(() => {
    // Browsers limit how often a page may replace its URL, so this waits until the slider rests.
    const timer = setTimeout(() => setQuery({ value: String(value) }), 300);
    return () => clearTimeout(timer);
  }, [value]);
  return (
    <div className={classes(page["page"], css["page"])}>
      <StoryHeader />
      <main className={css["main"]}>
        <hgroup>
          <p>{strings.of(topic)}</p>
          <h1>{strings.of(title)}</h1>
          {badValue === null ? null : (
            <p role="alert">
              {messages.badValue(badValue.slice(0, SHOWN_LENGTH), values.map((one) => one.value).join(", "))}
            </p>
          )}
        </hgroup>
        <div className={css["stage"]} data-experiment={downtimes ? "" : undefined}>
          {downtimes ? (
            <Experiment player={player} />
          ) : (
            <div inert>
              <Stage />
            </div>
          )}
        </div>
        {player.hasLanes && (
          <div className={css["lanes"]}>
            <RunLanes />
          </div>
        )}
        <SliderInput player={player} />
        <div className={css["actions"]}>
          <Transport />
          <a href={siteUrl(`?story=${story}`)}>{messages.back}</a>
        </div>
      </main>
    </div>
  );
}

function UnknownSlider({ name }: { readonly name: string }) {
  return (
    <div className={page["page"]}>
      <Header />
      <main className={css["main"]}>
        <h1 role="alert">{useMessages(MESSAGES).unknown(name.slice(0, SHOWN_LENGTH))}</h1>
        <p className={css["actions"]}>
          {SLIDER_NAMES.map((one) => (
            <a key={one} href={siteUrl(`?control=${one}`)}>
              {one}
            </a>
          ))}
        </p>
      </main>
    </div>
  );
}
