/** From a program's text to the lab that runs it. */
import type { SystemRegistry } from "../scenario/registry.ts";
import { type OwnLab, ownLab } from "../verify/search/own-lab.ts";
import { compile, CompileError } from "./compile.ts";

export function labOfProgram(registry: SystemRegistry, text: string): OwnLab {
  try {
    const { libraries, layout } = compile(text);
    return ownLab(registry, text, { system: libraries.includes("etcd3") ? "etcd" : "redis", ...layout });
  } catch (error) {
    if (error instanceof CompileError) return { untested: error.message, line: error.line };
    throw error;
  }
}
