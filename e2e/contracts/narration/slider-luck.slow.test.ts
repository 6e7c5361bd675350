/** A slider's colours are earned: with other timing, no green value fails, and every amber one does. */
import { expect, it } from "vitest";
import { MS, present } from "../../../engine/index.ts";
import { at } from "../../../engine/labs/cases/parts.ts";
import type { Plot } from "../../../engine/api/replay.ts";
import type { Slider } from "../../../engine/story/sliders/slider.ts";
import { SLIDERS } from "../../../engine/story/sliders/index.ts";
import { firstAt } from "../../../engine/story/facts.ts";
import { replayOf } from "../../../scripts/test/replays.ts";

const PHASES = [0.9999, 0.55];
/** The green values next to another colour have the least margin, and get the same search as the amber ones. */
const FINE_PHASES = [...PHASES, 0.1, 0.8];
/** The first two have slow elections, without a split vote. */
const SEEDS = [7, 32, 1];

/** The network slows down with the last step, so that a margin of zero is not enough. */
function withSlowdown(plot: Plot, seed: number): Plot {
  const { config } = plot.spec;
  const quality = { ...config.network, latencyMin: 15 * MS, latencyMax: 25 * MS };
  const when = plot.steps.at(-1)?.when;
  const from = when && "at" in when ? when.at - 0.001 : 0;
  return { ...plot, spec: { seed, config }, steps: [...plot.steps, at(from, { type: "network", quality })] };
}

function canFail(slider: Slider, value: number, phases: number[], seeds: number[]): boolean {
  const fails = (run: Plot): boolean => firstAt(present(slider.failure, "a failure"), replayOf(run), 0) !== null;
  return phases.some((phase) => seeds.some((seed) => fails(withSlowdown(slider.plot(value, phase), seed))));
}

it.each(SLIDERS.filter(({ failure }) => failure))(
  "$name: green is safe, and amber is luck",
  { timeout: 180_000 },
  (slider) => {
    const tones = slider.values.map((value) => slider.outcome(replayOf(slider.plot(value)), value).tone);
    for (const [i, value] of slider.values.entries()) {
      if (tones[i] === "bad") continue;
      const isClose = tones.slice(Math.max(0, i - 1), i + 2).some((tone) => tone !== "good");
      const fails = isClose ? canFail(slider, value, FINE_PHASES, SEEDS) : canFail(slider, value, PHASES, [7]);
      expect.soft(fails, `at ${value}`).toBe(tones[i] === "warn");
    }
  },
);
