/**
 * What went wrong outside the simulation: a real failure, or something typed or in the address that does not validate.
 * Data only; i18n has a sentence for each `kind` (and for each `link.why`).
 */
import type { SkippedFault, LeftOut, StepKind } from "../../engine/index.ts";

/** Why a link or a run file was not opened. */
export type LinkProblem =
  | { readonly why: "not-a-link" }
  /** Bytes are those of the link itself, or of what it unpacks to. */
  | { readonly why: "too-large"; readonly of: "bytes" | "commands" | "events" | "seconds"; readonly limit: number }
  /** Its end is missing. */
  | { readonly why: "cut" }
  /** It does not unpack, or what comes out is not JSON. */
  | { readonly why: "damaged" }
  /** A figure or a name in it is outside its range; `path` tells which, as in `config.members`. */
  | { readonly why: "not-valid"; readonly path: string; readonly limit?: number }
  /** Its form, or something in it, is of a later release. */
  | { readonly why: "newer" }
  /** It is well formed, and the engine could not replay it. */
  | { readonly why: "not-replayable"; readonly detail: string };

export type Problem =
  /** No engine could be started, neither in a worker nor in the page. */
  | { readonly kind: "engine-start"; readonly detail: string }
  /** The engine threw or fell silent; the run stands still until it is started anew. */
  | { readonly kind: "engine-failed"; readonly detail: string }
  /** Workers are not allowed here: everything runs in the page's own thread, and may be less smooth. */
  | { readonly kind: "no-workers"; readonly detail: string }
  /** `kept`: a run was shown, and goes on. */
  | { readonly kind: "link"; readonly link: LinkProblem; readonly kept: boolean; readonly file?: true }
  /** The replayed run differs from the one that was shared, from this moment or from an earlier one. */
  | {
      readonly kind: "diverged";
      readonly n: number;
      readonly expected: string;
      readonly actual: string;
    }
  /** The link of another engine was carried out by time and meaning. */
  | { readonly kind: "retold"; readonly by: "older" | "newer"; readonly leftOut: readonly LeftOut[] }
  /** The user's actions made these faults of the story impossible. */
  | { readonly kind: "left-out"; readonly faults: readonly SkippedFault[] }
  /** What was stepped to does not happen within a virtual minute; nothing has moved. */
  | { readonly kind: "nothing-to-step-to"; readonly step: StepKind }
  /** A parameter of the address was left out of account. */
  | { readonly kind: "parameter"; readonly name: string; readonly value: string };
