/** What a frame knows besides its run. A document is one frame. */
import { create } from "zustand";
import type { Command } from "../../../engine/index.ts";
import type { News } from "../../sdk/protocol.ts";
import type { EmbedOptions, Mistake, Part } from "./options.ts";
import type { PauseReason, Show } from "./show.ts";

export interface FrameState {
  readonly asked: EmbedOptions;
  readonly mistakes: readonly Mistake[];
  readonly show: Show | null;
  /** False while it is a poster. */
  readonly begun: boolean;
  /** Why it was stopped from outside; null once it plays again. */
  readonly held: PauseReason | null;
  readonly workersBlocked: boolean;
  /** In pixels, at its present width. */
  readonly wantedHeight: number | null;
  readonly ticks: boolean;
  /** Null until a host has said hello. */
  readonly emit: ((news: News) => void) | null;
}

export const useFrame = create<FrameState>(() => ({
  asked: {},
  mistakes: [],
  show: null,
  begun: false,
  held: null,
  workersBlocked: false,
  wantedHeight: null,
  ticks: false,
  emit: null,
}));

export const useShows = (part: Part): boolean => useFrame(({ asked }) => asked.show?.includes(part) ?? true);

export function emit(news: News): void {
  useFrame.getState().emit?.(news);
}

/** The commands that came from the host page. Any other command is the reader's. */
export const hostCommands = new WeakSet<Command>();

export function reportAction(command: Command): void {
  emit({ type: "acted", command, by: hostCommands.has(command) ? "host" : "reader" });
}

export function hold(why: PauseReason): void {
  const { show } = useFrame.getState();
  if (show?.playback.position().playing !== true) return;
  useFrame.setState({ held: why });
  show.playback.pause();
}

export async function begin(show: Show): Promise<void> {
  if (useFrame.getState().begun) return;
  await show.begin();
  if (useFrame.getState().show === show) useFrame.setState({ begun: true });
}

export async function play(): Promise<void> {
  const { show } = useFrame.getState();
  if (show === null) return;
  await begin(show);
  show.play();
}
