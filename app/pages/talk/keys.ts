/** The keys of a talk, as clickers send them. */
import { heardLeader, instantsOf, playbackTimeAt } from "../../../engine/replay.ts";
import type { Presentation } from "../../playback/replay/presentation.ts";

const WAYS: Readonly<Record<string, "next" | "back">> = {
  PageDown: "next",
  ArrowRight: "next",
  ArrowDown: "next",
  " ": "next",
  PageUp: "back",
  ArrowLeft: "back",
  ArrowUp: "back",
};

export const wayOf = ({ key }: KeyboardEvent): "next" | "back" | undefined => WAYS[key];

export const isBrowsers = ({ ctrlKey, metaKey, altKey }: KeyboardEvent): boolean => ctrlKey || metaKey || altKey;

export function crashLeader(presentation: Presentation): void {
  const leader = heardLeader(presentation.state.replay, presentation.state.at);
  if (leader !== null) void presentation.act({ type: "crash", process: leader.id });
}

/** To the nearest of these instants that way, and stands there. */
export function stepTo(
  presentation: Presentation,
  back: boolean,
  instants = instantsOf(presentation.state.replay),
): void {
  const { at } = presentation.state;
  const to = back ? Math.max(...instants.filter((one) => one < at)) : Math.min(...instants.filter((one) => one > at));
  presentation.pause();
  seekInstant(presentation, to);
}

/** Aims at the middle of the microsecond, which no rounding misses. */
export function seekInstant(presentation: Presentation, at: number): void {
  presentation.seek(playbackTimeAt(presentation.state.timeScale, at + 0.5));
}
