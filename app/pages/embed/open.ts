/** Puts into the frame what is asked for, and starts it when and as that says. */
import { loadStoryBundle, STORY_IDS } from "../load-story.ts";
import { applyAppearance } from "./appearance.ts";
import { keepSlot, quiet } from "./engine-slot.ts";
import { engine } from "./engine.ts";
import { inView } from "./in-view.ts";
import { type EmbedOptions, type Mistake, mistake, wantsLive } from "./options.ts";
import { Refused, type Show } from "./show.ts";
import { begin, play, useFrame } from "./state.ts";
import { StoryShow } from "./story/show.tsx";

/** What is wrong in an address is said, and left out. */
export async function openAsked(asked: EmbedOptions, mistakes: readonly Mistake[]): Promise<void> {
  const show = await showOf(asked);
  if (show === null)
    return await openAsked({ ...asked, story: STORY_IDS[0] ?? "" }, [
      ...mistakes,
      mistake("story", asked.story ?? "", [...STORY_IDS, "…"]),
    ]);
  const { marks } = show.about();
  for (const name of ["at", "until"] as const) {
    const { [name]: mark, ...rest } = asked;
    if (typeof mark !== "string" || marks.includes(mark)) continue;
    show.close();
    // oxlint-disable-next-line no-await-in-loop
    return await openAsked(rest, [...mistakes, mistake(name, mark, marks)]);
  }
  put(show, asked, mistakes);
  start(show, asked).catch(() => null); // the show says what failed
}

/** What a host asks for wrongly changes nothing. */
export async function openOther({ story, s }: { readonly story?: string; readonly s?: string }): Promise<void> {
  if ((story === undefined) === (s === undefined))
    throw new Refused({ rule: "invalid", field: "story", problem: "either story or s" });
  const link = s?.includes("s=") ? s : `#s=${s}`;
  const decoded = s === undefined ? null : (await import("../../shared/link/link.ts")).decodeLink(link);
  if (decoded?.ok === false) throw new Refused({ rule: "bad-link", ...decoded.problem });
  const kept = Object.entries(useFrame.getState().asked).filter(([name]) =>
    ["lang", "theme", "size", "show", "act", "keys"].includes(name),
  );
  const asked: EmbedOptions = { ...Object.fromEntries(kept), ...(story === undefined ? { link } : { story }) };
  const show = await showOf(asked);
  if (show === null) throw new Refused({ rule: "unknown-story", allowed: STORY_IDS });
  put(show, asked, []);
  await begin(show);
}

async function showOf(asked: EmbedOptions): Promise<Show | null> {
  const { story = "" } = asked;
  if (STORY_IDS.includes(story) && !wantsLive(asked)) return new StoryShow(await loadStoryBundle(story), asked);
  return await (await import("./live/show.tsx")).liveShow(asked, (story) => openOther({ story }).then(play));
}

function put(show: Show, asked: EmbedOptions, mistakes: readonly Mistake[]): void {
  useFrame.getState().show?.close();
  applyAppearance(asked);
  useFrame.setState({ show, asked, mistakes, begun: false, held: null });
  let before = show.playback.position();
  show.playback.subscribe(() => {
    const now = show.playback.position();
    const starts = now.playing && !before.playing;
    // A live run's last answer may come after it was held.
    const wasMoved = now.event === null && !before.playing && now.at !== before.at;
    if (starts || wasMoved) useFrame.setState({ held: null });
    if (starts && now.event !== null) keepSlot();
    before = now;
  });
}

async function start(show: Show, asked: EmbedOptions): Promise<void> {
  const hasPoster = asked.story !== undefined && asked.link === undefined;
  const { start: when = asked.autoplay === true ? "now" : hasPoster && asked.size !== "talk" ? "poster" : "still" } =
    asked;
  const isUntouched = (): boolean => useFrame.getState().show === show && !useFrame.getState().begun;
  if (when === "poster") return await show.pose().then(() => engine.sleep());
  const isTold = show instanceof StoryShow;
  if (when === "visible" || (when === "still" && !isTold)) await inView();
  if (!isTold) await quiet();
  if (!isUntouched()) return;
  if (when === "now" || (when === "visible" && !matchMedia("(prefers-reduced-motion: reduce)").matches))
    return await play();
  await begin(show);
  await engine.sleep();
}
