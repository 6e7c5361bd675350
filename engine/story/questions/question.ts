/** A common question, with a short answer and the run that shows it. */
import type { SceneClaim } from "../claims.ts";
import type { Localized } from "../story.ts";

export interface Question {
  /** It is part of the page's URL, so it must not change. */
  readonly id: string;
  readonly title: Localized;
  /** Two sentences. */
  readonly answer: Localized;
  /** A story at one of its scenes, counted from 1, or a slider at one of its values. */
  readonly run:
    | { readonly story: string; readonly scene: number }
    | { readonly control: string; readonly value: number };
  /** What the answer states about the run, from that scene to the end of its chapter. */
  readonly claims: readonly SceneClaim[];
}
