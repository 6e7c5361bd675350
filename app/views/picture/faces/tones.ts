/** The colours of the Raft layer, which steps back at times. */
import { blend, type Paint } from "../marks/marks.ts";
import type { SceneContent } from "../scene-content.ts";

/** Fading by opacity would leave text with too little contrast, so text turns grey and only the colours around it fade. */
export interface Tones {
  readonly ink: (usual: Paint, faded?: Paint) => Paint;
  readonly fill: (usual: Paint) => Paint;
}

/** The page sets this to 100% while the pointer or the focus is in the layer. */
const AWAKE = "var(--awake, 0%)";

const USUAL: Tones = { ink: (usual) => usual, fill: (usual) => usual };

const FADED: Tones = {
  ink: (usual, faded = "ink-3") => blend(usual, AWAKE, faded),
  fill: (usual) => blend(usual, AWAKE, blend(usual, "40%", "paper")),
};

/** For the log of a member that is down. */
export const DOWN: Tones = { ink: (_, faded = "ink-3") => faded, fill: (usual) => blend(usual, "35%", "paper") };

export const tonesOf = ({ isRaftFaded, isRaftCovered }: SceneContent): Tones =>
  isRaftFaded || isRaftCovered ? FADED : USUAL;
