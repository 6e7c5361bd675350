/** What a system adds to the one loop that checks a picture (`testing.ts`). */
import type { Mirror } from "../../../../app/shared/view/mirror.ts";
import type { Rng } from "../../../../engine/base/rng.ts";
import type { Command, RunConfig } from "../../../../engine/index.ts";
import type { Run } from "../../../../engine/run/run.ts";
import type { Claim, Moment } from "./agreement.ts";
import type { Queued } from "./rule.ts";
import type { Shown } from "./shown.ts";
import type { Truth } from "./truth.ts";

/** The parts that every picture has. */
export type Told = Pick<
  Shown,
  "view" | "title" | "detail" | "steps" | "chain" | "members" | "logs" | "tokens" | "faces"
>;

export interface Contract<Known extends Truth = Truth, Picture extends Told = Shown> {
  readonly Truth: new (run: Run) => Known;
  readonly shownIn: (view: Mirror) => Picture;
  /** The lock's keys in the store that decides, oldest first. */
  readonly queueOf: (truth: Known, shown: Picture, at?: number) => readonly Queued[];
  /** Compares each step, whatever its state, with what the trace says about its own chain. */
  readonly steps: (shown: Picture, truth: Known) => Claim[];
  readonly checks: readonly ((moment: Moment<Known, Picture>) => Claim[])[];
  /** The commands of one random fault. */
  readonly faultFor: (rng: Rng, view: Mirror, config: RunConfig) => readonly Command[];
}
