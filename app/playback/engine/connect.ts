/** The sandbox's engine. The small Raft-only program is bundled here, so that the first election needs no second download. */
import registerProgram from "virtual:worker-program";
import { connectProgram } from "./connect-program.ts";
import type { Connect } from "./engine.ts";
import { startEngine } from "./loader.ts";

export const connectEngine: Connect = (name) =>
  name === "register" ? connectProgram(name, registerProgram) : startEngine();
