import type { EngineRules } from "./engine-rules.ts";
import type { Files } from "./files.ts";
import type { LeaseIds } from "./lease-ids.ts";
import type { ShellOutput, Tools } from "./tools.ts";
import type { Values } from "./values.ts";

/** What the parts of one shell share. */
export interface ShellParts {
  readonly rules: EngineRules;
  readonly tools: Tools;
  readonly screen: ShellOutput;
  readonly files: Files;
  readonly values: Values;
  readonly leases: LeaseIds;
  readonly aliases: Map<string, string>;
}
