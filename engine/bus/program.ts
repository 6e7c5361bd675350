/** Named process programs. A spec is posted to a worker as plain data, and the name selects the code to run. */
import { present } from "../base/assert.ts";
import type { ProcessId } from "./command.ts";
import type { Env, Process, ProcessFactory, ProcessSpec } from "./process.ts";

export interface ProcessProgram<Config = never> {
  readonly name: string;
  readonly make: (config: Config, env: Env) => Process;
  readonly spec: (id: ProcessId, config: Config, isPresent?: boolean) => ProcessSpec;
}

export function processProgram<Config>(
  name: string,
  kind: ProcessSpec["kind"],
  make: (config: Config, env: Env) => Process,
): ProcessProgram<Config> {
  return {
    name,
    make,
    spec: (id, config, isPresent = true) => ({ id, kind, present: isPresent, program: name, config }),
  };
}

export function buildFrom(programs: readonly ProcessProgram[]): ProcessFactory {
  return ({ program, config, engine }, env) => {
    const found = programs.find(({ name }) => name === program);
    return present(found, `program ${program}`).make(config as never, engine === undefined ? env : { ...env, engine });
  };
}
