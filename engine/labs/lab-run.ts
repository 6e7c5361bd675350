/** A lab that runs in this thread, with its fold. */
import type { Listener } from "../sim/world.ts";
import type { LabView } from "../trace/lab-view.ts";
import { checkLab, type LabConfig, labProblem } from "./config.ts";
import { CuedRun } from "./cued-run.ts";
import { callIn } from "./describe.ts";
import { LabFold } from "./fold/fold.ts";
import { systemOf } from "./systems.ts";
import type { LabKit } from "./world.ts";

export class LabRun extends CuedRun {
  readonly fold: LabFold;

  constructor(config: LabConfig, seed: number, kit: LabKit, listener: Listener | null = null) {
    const bad = checkLab(config);
    if (bad !== null) throw new RangeError(labProblem(bad));
    const fold = new LabFold(config);
    super(
      kit.world(config, seed),
      (spec, env) => kit.build(spec, env),
      config.warmUp,
      (event) => {
        fold.add(event);
        listener?.(event);
      },
      (data) => callIn(systemOf(config), data),
    );
    this.fold = fold;
  }

  view(): LabView {
    this.fold.settle(this.world.now);
    return this.fold.view();
  }
}
