/** Which page this is: the single file is the embed; the site is a story, or the sandbox, which is fetched for that. */
import "./styles/base.css";
import { COURSE } from "virtual:course";
import { storyAt } from "./story/addresses.ts";
import type { Reel } from "./story/reel.ts";
import { startStory } from "./story/start.tsx";

/** No await at the top: with one, the bundler cuts everything that a later chunk shares out of the first. */
async function start(): Promise<void> {
  const root = document.querySelector<HTMLElement>("#root");
  if (root === null) throw new Error("the document has no #root");
  const own = document.documentElement.dataset["story"];
  const linked =
    own === undefined && location.hash !== "" && (await import("./player/fragment.ts")).isLink(location.hash);
  // A link may belong to the page of an older engine: then nothing is drawn here.
  if (linked && (await (await import("./player/releases.ts")).goesToRelease())) return;
  if (import.meta.env.MODE === "single") return (await worded(import("./embed/start.tsx"))).startEmbed(root);
  const id = linked
    ? null
    : storyAt(
        location.search,
        COURSE.map((story) => story.id),
        own,
      );
  const story = COURSE.find((each) => each.id === id);
  if (story === undefined) (await worded(import("./pages/start.tsx"))).startPage(root);
  else startStory(root, (await story.load()).default as Reel);
}

/** With the words that it begins in. */
async function worded<Page>(page: Promise<Page>): Promise<Page> {
  await (await import("./i18n/use-text.ts")).prepareLang();
  return await page;
}

void start();
