/** The scenes of the console's latest request. */
import type { RunScene } from "../../../engine/index.ts";

const ENDS = /^call-(told|told-else|refused|lost|given-up)$/;

/** @param shown the scenes up to the moment shown @param all with those ahead of it */
export function lifeOf(shown: readonly RunScene[], all = shown): readonly RunScene[] {
  const sent = shown.findLast(({ what }) => what === "call-sent");
  return sent === undefined ? [] : all.filter(({ figures }) => figures["call"] === sent.figures["call"]);
}

export function isOver(life: readonly RunScene[]): boolean {
  return life.some(({ what }) => ENDS.test(what));
}
