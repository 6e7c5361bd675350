/** Resolves a SOURCE that names something on the site, by its id or its page's URL. */
import { sandboxOf } from "../../features/share/embed/run-openings.ts";
import type { EmbedAttributes } from "../../features/share/embed/snippets.ts";
import { specOf } from "../../playback/live/open-url.ts";
import { nearestStory, storyNamed } from "../../playback/live/stories.ts";
import { FIRST_LOCK_STORY, FIRST_SPEC } from "../../playback/live/subjects.ts";
import { CHALLENGE_IDS } from "../../shared/challenge/open.ts";
import { readParameters } from "../../shared/url/parameters.ts";
import { SANDBOX_PARAMETERS } from "../../shared/url/site.ts";
import { sliderStoryId, type Story } from "../../../engine/api/replay.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { SLIDERS } from "../../../engine/story/sliders/index.ts";
import { storyOfSlider } from "../../../engine/story/sliders/stories.ts";
import { recordReplay } from "../../../engine/story/record-replay.ts";

export interface StorySource {
  readonly kind: "story";
  readonly story: Story;
  readonly named: EmbedAttributes;
}

export interface SandboxSource {
  readonly kind: "sandbox";
  readonly story: Pick<Story, "spec">;
  readonly named: EmbedAttributes;
}

const STORY_PAGE = /^https?:[^?#]*\/story\/([\w.-]+)(?:\/(?:index\.html|zh\.html)?)?(?:[?#]|$)/;
/** A page's URL, an iframe's URL, or only their parameters. */
const WITH_PARAMETERS = /^(?:https?:[^?#]*)?[?#](.*)|^(\w+[=&].*)/;

/** The parameters of the page that an id or a URL stands for. They are empty for any other text. */
export function pageNamed(given: string): URLSearchParams {
  const story = STORY_PAGE.exec(given)?.[1] ?? storyNamed(given)?.id;
  if (story !== undefined) return new URLSearchParams({ story });
  if (CHALLENGE_IDS.includes(given)) return new URLSearchParams({ challenge: given });
  if (SLIDERS.some(({ name }) => name === given)) return new URLSearchParams({ control: given });
  const [, afterUrl, bare] = WITH_PARAMETERS.exec(given.replace(/^control-(?=[\w-]*$)/, "control=")) ?? [];
  return new URLSearchParams((afterUrl ?? bare)?.replace("#", "&"));
}

/** Null if the parameters name no story, slider or sandbox. */
export function builtInSource(page: URLSearchParams): StorySource | SandboxSource | null {
  if (page.has("edit")) throw new Error("The editor's URL does not contain your program. Export its link from Share.");
  const control = page.get("control");
  if (control !== null) return slider(control, page.get("value"));
  if (SANDBOX_PARAMETERS.some((name) => page.has(name))) return sandbox(page);
  const id = page.get("story");
  return id === null ? null : { kind: "story", story: knownStory(id), named: { story: id } };
}

function knownStory(id: string): Story {
  const story = storyNamed(id);
  if (story !== undefined) return story;
  const nearest = nearestStory(id);
  throw new Error(`There is no story "${id}".${nearest === undefined ? "" : ` Did you mean ${nearest}?`}`);
}

function slider(name: string, value: string | null): StorySource {
  const control = SLIDERS.find((one) => one.name === name);
  if (control === undefined) {
    const ids = SLIDERS.map((one) => sliderStoryId(one.name));
    throw new Error(`There is no slider "${name}". The sliders are ${ids.join(", ")}.`);
  }
  const story = storyOfSlider(control, (plot) => recordReplay(ALL_SYSTEMS, plot));
  return { kind: "story", story, named: { control: name, ...(value !== null && { value }) } };
}

function sandbox(page: URLSearchParams): SandboxSource {
  const { values, problems } = readParameters(page);
  const [problem] = problems;
  if (problem?.kind === "parameter") throw new Error(`The parameter ${problem.name} cannot be "${problem.value}".`);
  const id = values.story ?? (values.sandbox === "locks" ? FIRST_LOCK_STORY : undefined);
  const { spec } = id === undefined ? { spec: specOf(values, FIRST_SPEC.seed) } : knownStory(id);
  const given = [...SANDBOX_PARAMETERS, "story" as const, "services" as const].flatMap((name) =>
    values[name] === undefined ? [] : [[name, String(values[name])]],
  );
  if (page.has("terminal")) given.push(["terminal", page.get("terminal") || "1"]);
  // The element ignores an empty attribute, so `?sandbox` needs a value.
  return { kind: "sandbox", story: { spec }, named: { ...Object.fromEntries(given), sandbox: sandboxOf(spec) } };
}
