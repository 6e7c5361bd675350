/** The views of a slider. `lazy.ts` loads them, because most embeds have none. */
export { Experiment } from "./experiment.tsx";
export { SliderInput } from "./slider.tsx";
