/**
 * What a live picture's headline says now. It depends on what the user steps and follows, which no replay records, so an
 * exported still takes it from here.
 */
import type { Micros } from "../../../engine/index.ts";
import type { Lang } from "../../i18n/lang.ts";
import type { StepModel } from "./model/chain.ts";

export interface Head {
  readonly title: string;
  readonly detail: string;
  readonly steps: readonly Pick<StepModel, "state" | "text">[];
}

export interface ShownHead extends Head {
  readonly at: Micros;
  readonly lang: Lang;
  /** Whether the picture has a trail, and whether a routine write may be its cause. */
  readonly hasChain: boolean;
  readonly showsEveryWrite: boolean;
}

/** By playback. */
export const shownHeads = new WeakMap<object, ShownHead>();
