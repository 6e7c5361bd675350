/** What can be saved of a story, or of a sandbox. */
import { present, type Recording } from "../../../engine/index.ts";
import type { Span } from "../../../engine/replay.ts";
import type { Looks } from "../export/draw/pen.ts";
import { PLAIN_SECONDS, type Scenery, secondsOf } from "../export/scenery.ts";
import { pictureOfRun, pictureOfStory, sceneryOfRun, sceneryOfStory, type Wanted } from "../export/capture.ts";
import type { LivePlayback } from "../../playback/live/controls.ts";
import type { SharedView } from "../../shared/link/link-body.ts";
import { marked } from "../../playback/link.ts";
import { originOf } from "../../playback/store/origin.ts";
import { readWorld } from "../../playback/store/worlds.ts";
import type { ReplayPlayer } from "../../playback/replay/replay-player.ts";
import { openInSandbox } from "../../shared/link/open-file.ts";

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

export function ofStory(player: ReplayPlayer, moment: Recording): Source {
  const { story, state } = player;
  return {
    name: story.id,
    span: state.chapter,
    secondsOf: (span) => secondsOf(state, span),
    still: (wanted) => pictureOfStory(player, wanted),
    scenery: async () => sceneryOfStory(player),
    run: async () => ({ ...moment, view: { story: story.id } }),
    open: (file) => void openInSandbox(file),
  };
}

export function ofSandbox(player: LivePlayback, onOpen: () => void): Source {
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
