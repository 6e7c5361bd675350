/** The package has this type spelt out, from the engine's schema (`scripts/build/sdk.mjs`). */
import type { Command as EngineCommand, ProcessId } from "../../engine/index.ts";

/** A host names processes by plain strings. */
type Plain<T> = T extends ProcessId ? string : T extends object ? { readonly [Key in keyof T]: Plain<T[Key]> } : T;

/** Any command of the page. In place of a process's id may stand `leader`, `holder`, or a program's letter. */
export type Command = Plain<EngineCommand>;
