/** The SDK's command type. `scripts/build/sdk.ts` replaces it with one generated from the engine's schema. */
import type { Command, ProcessId } from "../../engine/index.ts";

/** A host page uses plain strings as process ids. */
type Plain<T> = T extends ProcessId ? string : T extends object ? { readonly [Key in keyof T]: Plain<T[Key]> } : T;

/** Any simulation command. A process may also be named `leader`, `holder`, or by a client's letter. */
export type StageCommand = Plain<Command>;
