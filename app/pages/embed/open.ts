/** Loads the story or run that an embed's options name, and starts it according to `start`. */
import { currentLang } from "../../i18n/store.ts";
import { isSlider } from "../../playback/replay/controls.ts";
import { hasChallenge } from "../../shared/link/body-kind.ts";
import { SLIDER_NAMES, loadSliderBundle } from "../load-slider.ts";
import { loadStoryBundle, STORY_IDS } from "../load-story.ts";
import { prefersStill } from "../../shared/ui/use-media.ts";
import { applyAppearance } from "./appearance.ts";
import { drawUnseen } from "./draw-unseen.ts";
import { claimSlot, waitForQuiet } from "./engine-slot.ts";
import { engine } from "./engine.ts";
import { waitUntilVisible } from "./in-view.ts";
import { invalidSource } from "./not-opened.ts";
import {
  type EmbedOptions,
  type InvalidOption,
  invalidOption,
  isHostsFile,
  isOwnStory,
  startOf,
  wantsLive,
  wantsScenes,
  withLinkBody,
} from "./options.ts";
import { RequestError, type EmbedContent } from "./content.ts";
import { begin, play, useFrame } from "./state.ts";
import { StoryContent } from "./story/content.tsx";

/** Invalid options are reported and ignored. An author's story that cannot be played throws `NotOpenedError`. */
export async function openEmbed(options: EmbedOptions, invalidOptions: readonly InvalidOption[]): Promise<void> {
  const { control, value, ...others } = options;
  if (control !== undefined && !SLIDER_NAMES.includes(control))
    return await openEmbed({ story: STORY_IDS[0] ?? "", ...others }, [
      ...invalidOptions,
      invalidOption("control", control, SLIDER_NAMES),
    ]);
  const show = await contentFor(options);
  if (show === null)
    return await openEmbed({ ...options, story: STORY_IDS[0] ?? "" }, [
      ...invalidOptions,
      { ...invalidOption("story", options.story ?? "", []), nearest: await nearestStory(options.story ?? "") },
    ]);
  const { marks } = show.about();
  for (const name of ["at", "until"] as const) {
    const { [name]: mark, ...rest } = options;
    if (typeof mark !== "string" || marks.includes(mark)) continue;
    show.close();
    return await openEmbed(rest, [...invalidOptions, invalidOption(name, mark, marks)]);
  }
  const values = isSlider(show.playback) ? show.playback.control.values.map((one) => one.value) : [];
  if (value !== undefined && isSlider(show.playback) && values.includes(value))
    await show.playback.choose(values.indexOf(value));
  const isBad = value !== undefined && !values.includes(value);
  mountContent(show, options, isBad ? [...invalidOptions, invalidOption("value", value, values)] : invalidOptions);
  start(show, options).catch(() => null); // the content displays its own failure
}

async function nearestStory(id: string): Promise<string | undefined> {
  return (await import("./live/content.tsx")).nearestStory(id);
}

/** Handles the host page's `open` request. An invalid request changes nothing. */
export async function openOther({
  story,
  control,
  challenge,
  s,
  file,
}: Pick<EmbedOptions, "story" | "control" | "challenge" | "file"> & { readonly s?: string }): Promise<void> {
  if ([story, control, challenge, s, file].filter((source) => source !== undefined).length !== 1)
    throw new RequestError({
      rule: "invalid",
      field: "story",
      problem: "one of story, control, challenge, s and file",
    });
  if (control !== undefined && !SLIDER_NAMES.includes(control))
    throw new RequestError({ rule: "unknown-control", allowed: SLIDER_NAMES });
  const link = s?.includes("s=") ? s : `#s=${s}`;
  const kept = Object.entries(useFrame.getState().options).filter(([name]) =>
    ["lang", "theme", "size", "show", "act", "keys"].includes(name),
  );
  const named = Object.entries({ story, control, challenge, file }).filter(([, value]) => value !== undefined);
  const source = s === undefined ? Object.fromEntries(named) : { link };
  const options = await withLinkBody({ ...Object.fromEntries(kept), ...source });
  if (s !== undefined && !(await isChallenge(options))) {
    const decoded = (await import("../../shared/link/link.ts")).decodeLink(link);
    if (!decoded.ok) throw new RequestError({ rule: "bad-link", ...decoded.problem });
  }
  const show = await contentFor(options);
  if (show === null) throw new RequestError({ rule: "unknown-story", allowed: STORY_IDS });
  mountContent(show, options, []);
  await begin(show);
}

async function contentFor(options: EmbedOptions): Promise<EmbedContent | null> {
  const { story, file, link, src } = options;
  if (await isChallenge(options)) return await (await import("./challenge.tsx")).challengeContent(options);
  const slider = options.control === undefined ? null : await loadSliderBundle(options.control);
  if (slider !== null) return new StoryContent({ bundle: slider, page: null }, options);
  const source = file ?? link;
  if (source !== undefined && (isOwnStory(options) || wantsScenes(options))) {
    const subject = await (await import("./story/own.ts")).recordOwnStory(source, isHostsFile(options));
    if (subject.ok) return new StoryContent(subject.value, options);
    // A plain link opens live instead: it may have no time to play, and the live view explains a damaged link.
    if (isOwnStory(options)) throw await invalidSource(currentLang(), file ? "file" : "link", subject.problem, src);
  } else if (source === undefined && story !== undefined && !wantsLive(options)) {
    if (STORY_IDS.includes(story))
      return new StoryContent({ bundle: await loadStoryBundle(story), page: { story } }, options);
    const subject = wantsScenes(options) ? await (await import("./story/own.ts")).recordCase(story) : null;
    if (subject !== null) return new StoryContent(subject, options);
  }
  return await (await import("./live/content.tsx")).liveContent(options, (id) => openOther({ story: id }).then(play));
}

async function isChallenge({ challenge, file, linkBody = "" }: EmbedOptions): Promise<boolean> {
  if (file !== undefined) return await (await import("../../shared/link/run-file.ts")).isChallengeFile(file);
  return challenge !== undefined || hasChallenge(linkBody);
}

function mountContent(show: EmbedContent, options: EmbedOptions, invalidOptions: readonly InvalidOption[]): void {
  useFrame.getState().show?.close();
  applyAppearance(options);
  useFrame.setState({ show, options, invalidOptions, started: false, pausedBy: null, failure: null });
  let before = show.playback.position();
  show.playback.subscribe(() => {
    const now = show.playback.position();
    const starts = now.playing && !before.playing;
    // A live run may deliver one more update after it was paused.
    const wasMoved = now.event === null && !before.playing && now.at !== before.at;
    if (starts || wasMoved) useFrame.setState({ pausedBy: null });
    if (starts && now.event !== null) claimSlot();
    before = now;
  });
}

async function start(show: EmbedContent, options: EmbedOptions): Promise<void> {
  const hasScenes = show instanceof StoryContent;
  const when = startOf(options, hasScenes, isSlider(show.playback));
  /** Where the run stood after it was drawn out of view. */
  let drawnAt: number | undefined;
  const isUntouched = (): boolean =>
    useFrame.getState().show === show && (!useFrame.getState().started || show.playback.position().at === drawnAt);
  const draw = async (): Promise<void> => {
    await begin(show);
    drawnAt = show.playback.position().at;
    await engine.sleep();
  };
  if (when === "poster") return await show.showPoster().then(() => engine.sleep());
  if (when === "visible" || (when === "still" && !hasScenes)) {
    const seen = waitUntilVisible();
    if (!hasScenes) await drawUnseen(seen, async () => (isUntouched() ? await draw() : undefined));
    await seen;
  }
  if (!hasScenes) await waitForQuiet();
  if (!isUntouched()) return;
  const plays = when === "now" || (when === "visible" && !prefersStill());
  if (plays && !show.about().isChallenge) return await play();
  await draw();
}
