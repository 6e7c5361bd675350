/** The sandbox's engine. The small program comes with this module, the other when a run asks for it. */
import smallProgram from "virtual:worker-program";
import { connectProgram } from "./connect-program.ts";
import type { Engine, ProgramName } from "./engine.ts";

export async function connectEngine(name: ProgramName): Promise<Engine> {
  const program = name === "register" ? smallProgram : (await import("virtual:worker-program-systems")).default;
  return await connectProgram(name, program);
}
