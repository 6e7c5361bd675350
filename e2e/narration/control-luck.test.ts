/** A slider's colours are earned: with other timing, no green value fails, and every amber one does. */
import { expect, it } from "vitest";
import { MS, present } from "../../engine/index.ts";
import { at } from "../../engine/labs/stories/parts.ts";
import type { Plot } from "../../engine/replay.ts";
import type { Control } from "../../engine/story/controls/control.ts";
import { CONTROLS } from "../../engine/story/controls/index.ts";
import { firstAt } from "../../engine/story/facts.ts";
import { replayOf } from "../../scripts/test/replays.ts";

const PHASES = [0.9999, 0.55];
/** The green values next to another colour have the least margin, and get the same search as the amber ones. */
const FINE_PHASES = [...PHASES, 0.1, 0.8];
const SEEDS = [7, 1, 2, 3, 10];

function withJitter(plot: Plot, seed: number): Plot {
  const { config } = plot.spec;
  const quality = { ...config.network, latencyMin: 1 * MS, latencyMax: 9 * MS };
  return { ...plot, spec: { seed, config }, steps: [at(0, { type: "network", quality }), ...plot.steps] };
}

function canFail({ plot, failure }: Control, value: number, phases: number[], seeds: number[]): boolean {
  const fails = (run: Plot): boolean => firstAt(present(failure, "a failure"), replayOf(run), 0) !== null;
  return phases.some((phase) => seeds.some((seed) => fails(withJitter(plot(value, phase), seed))));
}

it.each(CONTROLS.filter(({ failure }) => failure))("$name: green is safe, and amber is luck", (control) => {
  const tones = control.values.map((value) => control.outcome(replayOf(control.plot(value)), value).tone);
  for (const [i, value] of control.values.entries()) {
    if (tones[i] === "bad") continue;
    const isClose = tones.slice(Math.max(0, i - 1), i + 2).some((tone) => tone !== "good");
    const fails = isClose ? canFail(control, value, FINE_PHASES, SEEDS) : canFail(control, value, PHASES, [7]);
    expect.soft(fails, `at ${value}`).toBe(tones[i] === "warn");
  }
});
