/** Which page this is: a story, or a talk or the sandbox, which are fetched for that. */
import "./shared/styles/base.css";
import { COURSE } from "virtual:course";
import { storyAt } from "./shared/url/site.ts";
import type { StoryBundle } from "./playback/replay/bundle.ts";
import { startStory } from "./pages/story/start.tsx";

/** No await at the top: with one, the bundler cuts everything that a later chunk shares out of the first. */
async function start(): Promise<void> {
  const root = document.querySelector<HTMLElement>("#root");
  if (root === null) throw new Error("the document has no #root");
  const own = document.documentElement.dataset["story"];
  const linked =
    own === undefined && location.hash !== "" && (await import("./shared/link/fragment.ts")).isLink(location.hash);
  // A link may belong to the page of an older engine: then nothing is drawn here.
  if (linked && (await (await import("./shared/link/releases.ts")).goesToRelease())) return;
  if (!linked && isTalk(own)) return await (await import("./pages/talk/start.tsx")).startTalk(root);
  const id = linked
    ? null
    : storyAt(
        location.search,
        COURSE.map((story) => story.id),
        own,
      );
  const story = COURSE.find((each) => each.id === id);
  if (story === undefined) (await worded(import("./pages/sandbox/start.tsx"))).startPage(root);
  else startStory(root, (await story.load()).default as StoryBundle);
}

/** A case has no scenes: its `?present` is the sandbox in large type. */
function isTalk(own: string | undefined): boolean {
  const given = new URLSearchParams(location.search);
  const named = given.get("story") ?? own;
  return given.has("present") && !given.has("sandbox") && COURSE.some(({ id }) => named?.split(",").includes(id));
}

/** With the words that it begins in. */
async function worded<Page>(page: Promise<Page>): Promise<Page> {
  await (await import("./i18n/use-text.ts")).prepareLang();
  return await page;
}

void start();
