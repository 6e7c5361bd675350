/** The engine, for a page that shows a story: fetched after the first picture, and asked only for other films. */
import type { Coordinator } from "../../../engine/index.ts";
import { type Engine, withTimeout } from "./engine.ts";

let coming: Promise<Engine> | null = null;

export async function callEngine<Answer>(ask: (engine: Required<Coordinator>) => Promise<Answer>): Promise<Answer> {
  coming ??= Promise.all([import("./connect-program.ts"), import("virtual:worker-program-systems")]).then(
    ([{ connectProgram }, program]) => connectProgram("systems", program.default),
  );
  const { coordinator, lastError } = await coming;
  return await withTimeout(ask(coordinator as Required<Coordinator>), lastError);
}
