/** What can be saved of a story, or of a sandbox. */
import { present, type Recording } from "../../engine/index.ts";
import type { Span } from "../../engine/telling.ts";
import type { Looks } from "../picture/draw/pen.ts";
import { PLAIN_SECONDS, type Scenery, secondsOf } from "../picture/scenery.ts";
import { pictureOfRun, pictureOfStory, sceneryOfRun, sceneryOfStory, type Wanted } from "../picture/take.ts";
import type { Player } from "../player/controls.ts";
import type { SharedView } from "../player/link-body.ts";
import { marked } from "../player/make-link.ts";
import { originOf } from "../store/origin.ts";
import { readWorld } from "../store/worlds.ts";
import type { Narrator } from "../story/narrator.ts";
import { openInSandbox } from "../story/open-file.ts";

export interface Source {
  /** Files are named after it. */
  readonly name: string;
  /** By the page's clock. */
  readonly span: Span;
  readonly secondsOf: (span: Span) => number;
  readonly still: (wanted: Wanted) => Promise<Blob>;
  readonly scenery: (span: Span, looks: Looks, seconds: number) => Promise<Scenery>;
  readonly run: () => Promise<Recording & { readonly view: SharedView }>;
  readonly open: (file: File) => void;
}

export function ofStory(narrator: Narrator, moment: Recording): Source {
  const { story, state } = narrator;
  return {
    name: story.id,
    span: state.chapter,
    secondsOf: (span) => secondsOf(state, span),
    still: (wanted) => pictureOfStory(narrator, wanted),
    scenery: async () => sceneryOfStory(narrator),
    run: async () => ({ ...moment, view: { story: story.id } }),
    open: (file) => void openInSandbox(file),
  };
}

export function ofSandbox(player: Player, onOpen: () => void): Source {
  const world = readWorld(player.world);
  const { story, speed, headAt, recordEndsAt = headAt } = world;
  return {
    name: story ?? "run",
    span: { from: 0, to: recordEndsAt - originOf(world) },
    secondsOf: () => PLAIN_SECONDS,
    still: (wanted) => pictureOfRun(player, wanted),
    scenery: (span, looks, seconds) => sceneryOfRun(player, span, looks, seconds),
    async run() {
      const run = present(await player.recording(), "a run");
      return { ...run, commands: await marked(player, run), view: { story, speed } };
    },
    open(file) {
      onOpen();
      void player.loadLink(file);
    },
  };
}
