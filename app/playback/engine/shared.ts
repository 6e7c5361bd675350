/** The engine, for a page that shows a story: fetched after the first picture, and asked only for other films. */
import type { Coordinator } from "../../../engine/index.ts";
import { type Engine, watched } from "./engine.ts";

let coming: Promise<Engine> | null = null;

export async function askStudio<Answer>(ask: (studio: Required<Coordinator>) => Promise<Answer>): Promise<Answer> {
  coming ??= Promise.all([import("./connect-program.ts"), import("virtual:worker-program-systems")]).then(
    ([{ connectProgram }, program]) => connectProgram("systems", program.default),
  );
  const { coordinator, lastError } = await coming;
  return await watched(ask(coordinator as Required<Coordinator>), lastError);
}
