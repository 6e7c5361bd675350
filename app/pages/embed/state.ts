/** The embed's global state apart from its run. There is one embed per document. */
import { create } from "zustand";
import type { Command } from "../../../engine/index.ts";
import type { StageEvent } from "../../sdk/protocol.ts";
import type { EmbedOptions, InvalidOption, EmbedPart } from "./options.ts";
import type { PauseReason, EmbedContent } from "./content.ts";

export interface FrameState {
  readonly options: EmbedOptions;
  readonly invalidOptions: readonly InvalidOption[];
  readonly show: EmbedContent | null;
  /** Why the story in the URL could not be opened. */
  readonly failure: string | null;
  /** False while the poster is shown. */
  readonly started: boolean;
  /** Why the embed paused the run. Null once it plays again. */
  readonly pausedBy: PauseReason | null;
  readonly workersBlocked: boolean;
  /** In pixels, at the current width. */
  readonly wantedHeight: number | null;
  readonly ticks: boolean;
  /** Null until a host page has connected. */
  readonly emit: ((event: StageEvent) => void) | null;
}

export const useFrame = create<FrameState>(() => ({
  options: {},
  invalidOptions: [],
  show: null,
  failure: null,
  started: false,
  pausedBy: null,
  workersBlocked: false,
  wantedHeight: null,
  ticks: false,
  emit: null,
}));

export const useShows = (part: EmbedPart): boolean => useFrame(({ options }) => options.show?.includes(part) ?? true);

export function emit(event: StageEvent): void {
  useFrame.getState().emit?.(event);
}

/** The commands that came from the host page. Any other command is the reader's. */
export const hostCommands = new WeakSet<Command>();

export function reportAction(command: Command): void {
  emit({ type: "acted", command, by: hostCommands.has(command) ? "host" : "reader" });
}

export function pauseFor(why: PauseReason): void {
  const { show } = useFrame.getState();
  if (show?.playback.position().playing !== true) return;
  useFrame.setState({ pausedBy: why });
  show.playback.pause();
}

export async function begin(show: EmbedContent): Promise<void> {
  if (useFrame.getState().started) return;
  await show.begin();
  if (useFrame.getState().show === show) useFrame.setState({ started: true });
}

export async function play(): Promise<void> {
  const { show } = useFrame.getState();
  if (show === null) return;
  await begin(show);
  show.play();
}
