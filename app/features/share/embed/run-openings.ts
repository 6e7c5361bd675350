/** The ways in which a story, a slider or a sandbox's run can be embedded. */
import type { RunSpec } from "../../../../engine/index.ts";
import { sliderStoryId } from "../../../../engine/api/replay.ts";
import type { Language } from "../../../i18n/language.ts";
import { localize, oneLine } from "../../../i18n/messages.ts";
import type { SharedLink } from "../../../playback/link.ts";
import type { RunInfo } from "../../../playback/playback.ts";
import { rulesOf } from "../../../shared/view/raft-rules.ts";
import { isOwnStory } from "../files.ts";
import { EMBED_MESSAGES } from "./messages.ts";
import { attributesOfLink, type Opening, type Switch } from "./opening.ts";
import type { EmbedAttributes } from "./snippets.ts";

/** The spec and the links are undefined until they have been made. */
interface SharedForms extends Pick<Opening, "makeFile"> {
  readonly spec: RunSpec | undefined;
  readonly moment: SharedLink | undefined;
  readonly asStory: SharedLink | undefined;
}

/** A choice stays listed while its link is being made, so the selection does not jump. The first is the default. */
export function openingsOfRun(info: RunInfo, forms: SharedForms, language: Language): Opening[] {
  const { spec } = forms;
  const messages = EMBED_MESSAGES[language.lang];
  const storyTitle = storyTitleOf(info, language);
  const story = storyTitle === null ? undefined : info.view.story;
  const untitled = messages.untitled(messages.subjects[spec === undefined ? "raft" : sandboxOf(spec)]);
  const title = storyTitle ?? untitled;
  // The story's title may be false of a run that the user has changed.
  const linkTitle = info.isEdited ? untitled : title;
  const isLive = info.narration === undefined;
  const hasConsole = spec?.config.etcd?.console === true;
  const moment: Opening = {
    id: "moment",
    label: messages.moment,
    title: linkTitle,
    named: forms.moment?.ok ? attributesOfLink(forms.moment.value) : null,
    switches: hasConsole ? ["terminal"] : [],
    // A slide would play a plain link from its start, unless it names a sandbox.
    onSlide: spec && { sandbox: sandboxOf(spec) },
  };
  const played: Opening = {
    id: "story",
    label: isOwnStory(info) ? messages.captioned : messages.fromStart,
    title: linkTitle,
    ...storyForms(forms),
  };
  const parameters = isLive && spec !== undefined ? parametersOf(info, spec) : null;
  const switches: Switch[] = hasConsole && story === undefined ? ["terminal"] : [];
  if (switches.length > 0 && spec?.config.etcd?.services) switches.push("services");
  const sandbox =
    parameters === null ? [] : [{ id: "sandbox", label: messages.sandbox, title, named: parameters, switches }];
  const sliders = slidersOf(info, title, language);
  // Only a live embed of the whole stack keeps running, so that is offered first.
  // An exercise is live too, so that its reader can choose who times out.
  const isExercise = info.view.labels !== undefined && info.view.story === undefined;
  if (isLive && (info.view.stack === true || isExercise)) return [moment, ...sandbox, played];
  if (story === undefined || isOwnStory(info)) return [...sliders, played, moment, ...sandbox];
  if (isLive) return [played, moment, { id: "whole", label: messages.whole, title, named: { story } }, ...sandbox];
  const scene = info.narration.scene + 1;
  return [
    { id: "whole", label: messages.best, title, named: { story } },
    { id: "scene", label: messages.scene(scene), title, named: { story, at: `scene:${scene}` } },
    played,
    moment,
    ...sliders,
  ];
}

function storyTitleOf({ title, view: { story } }: RunInfo, { lang, find }: Language): string | null {
  return title === undefined ? (find(`labstory.${story}`) ?? find(`story.${story}`)) : oneLine(localize(title, lang));
}

function storyForms({ moment, asStory, makeFile }: SharedForms): Pick<Opening, "named" | "problem" | "makeFile"> {
  if (asStory === undefined) return { named: null, makeFile };
  const isTooLarge = asStory.ok ? asStory.isTrimmed === true : asStory.problem.why === "too-large";
  if (isTooLarge) return { named: null, problem: "too-large", makeFile };
  if (asStory.ok) return { named: attributesOfLink(asStory.value), makeFile };
  return { named: null, problem: moment?.ok ? "nothing-to-play" : undefined };
}

export function sandboxOf({ config }: RunSpec): "raft" | "etcd" | "locks" {
  if (config.lab !== undefined) return "locks";
  return config.system === "etcd" ? "etcd" : "raft";
}

/** Null if parameters cannot describe the run: it has a user's program, real clients, given logs, names and sites, or a lock that is not a case. */
function parametersOf({ view, source, externalClients }: RunInfo, spec: RunSpec): EmbedAttributes | null {
  if (source !== undefined || externalClients !== undefined || spec.config.topology !== undefined) return null;
  const { members, timing, lab, initialLogs } = spec.config;
  const screen = { sandbox: sandboxOf(spec), ...(view.stack === true && { stack: "1" }) };
  if (view.story !== undefined) return { ...screen, story: view.story };
  if (lab !== undefined || initialLogs !== undefined) return null;
  const isPaper = rulesOf(spec.config, { ...spec.config, readOnly: "safe", broken: [] }) === "paper";
  return {
    ...screen,
    members: String(members),
    seed: String(spec.seed),
    ...(spec.config.etcd?.services === false && { services: "0" }),
    ...(typeof timing === "string" && { timing }),
    ...(screen.sandbox === "raft" && isPaper && { rules: "paper" }),
  };
}

/** The slider on screen with its value, or else the story's sliders. */
function slidersOf({ bundle, narration }: RunInfo, storyTitle: string, { lang }: Language): Opening[] {
  const slider = (name: string, title: string, value?: number): Opening => ({
    id: sliderStoryId(name),
    label: EMBED_MESSAGES[lang].slider(title),
    title,
    named: { control: name, ...(value !== undefined && { value: String(value) }) },
  });
  const { control, controls = {} } = bundle?.story.script ?? {};
  if (control === undefined)
    return Object.entries(controls).map(([name, question]) => slider(name, localize(question, lang)));
  // The initial value is left out, because an embed needs its engine for any other.
  const value = narration?.scene === control.initial ? undefined : control.values[narration?.scene ?? -1]?.value;
  return [slider(control.name, storyTitle, value)];
}
