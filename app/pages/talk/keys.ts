/** The keys of a talk, as clickers send them. */
import { heardLeader, instantsOf, watchedAt } from "../../../engine/replay.ts";
import type { Guide } from "../../playback/replay/presentation.ts";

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

export function crashLeader(guide: Guide): void {
  const leader = heardLeader(guide.state.film, guide.state.at);
  if (leader !== null) void guide.act({ type: "crash", process: leader.id });
}

/** To the nearest of these instants that way, and stands there. */
export function stepTo(guide: Guide, back: boolean, instants = instantsOf(guide.state.film)): void {
  const { at } = guide.state;
  const to = back ? Math.max(...instants.filter((one) => one < at)) : Math.min(...instants.filter((one) => one > at));
  guide.pause();
  seekInstant(guide, to);
}

/** Aims at the middle of the microsecond, which no rounding misses. */
export function seekInstant(guide: Guide, at: number): void {
  guide.seek(watchedAt(guide.state.ruler, at + 0.5));
}
