/** Finds the scenes that belong to the console's latest request. */
import type { RunScene } from "../../../engine/index.ts";

const ENDS = /^call-(told|told-else|refused|lost|given-up)$/;

/** `shown` has the scenes up to the playhead, and `all` also those after it. */
export function requestScenes(shown: readonly RunScene[], all = shown): readonly RunScene[] {
  const sent = shown.findLast(({ what }) => what === "call-sent");
  return sent === undefined ? [] : all.filter(({ figures }) => figures["call"] === sent.figures["call"]);
}

export function isOver(life: readonly RunScene[]): boolean {
  return life.some(({ what }) => ENDS.test(what));
}
