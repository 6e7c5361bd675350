/**
 * Errors and warnings from outside the simulation, such as an engine failure or an invalid URL. `NOTICE_MESSAGES` has
 * a message for each `kind` and each `link.why`.
 */
import type { JsonError, Micros, SkippedCommand, SkippedFault, StepKind } from "../../engine/index.ts";

export type LinkProblem =
  | { readonly why: "not-a-link" }
  /** `bytes` applies to both the compressed and the decompressed size. */
  | {
      readonly why: "too-large";
      readonly of: "bytes" | "characters" | "commands" | "events" | "seconds";
      readonly limit: number;
    }
  | { readonly why: "cut" }
  /** It cannot be decompressed or decoded, or is not JSON. */
  | {
      readonly why: "damaged";
      readonly detail?: string;
      readonly mistake?: JsonError["mistake"];
      readonly isNotUnicode?: true;
    }
  /** The value at `path`, such as `config.members`, is out of range. */
  | {
      readonly why: "not-valid";
      readonly path: string;
      readonly limit?: number;
      readonly expected?: string;
      /** The value is nested deeper than this. */
      readonly depthMax?: number;
      readonly isEmpty?: true;
    }
  /** It is from a later release. With `path`, a name there is unknown, which may also be a typing mistake. */
  | { readonly why: "newer"; readonly path?: string }
  /** It is valid, but the engine could not replay it. */
  | { readonly why: "not-replayable"; readonly detail: string };

export type Problem =
  /** No engine could be started, neither in a worker nor in the page. */
  | { readonly kind: "engine-start"; readonly detail: string }
  /** The engine threw or timed out. The run is stopped until it is restarted. */
  | { readonly kind: "engine-failed"; readonly detail: string }
  /** Workers are blocked, so everything runs on the main thread and may be less smooth. */
  | { readonly kind: "no-workers"; readonly detail: string }
  /** A link or run file could not be opened. `kept` is true if the previous run continues. */
  | { readonly kind: "link"; readonly link: LinkProblem; readonly kept: boolean; readonly file?: true }
  /** The replayed run differs from the shared one at or before this event. */
  | {
      readonly kind: "diverged";
      readonly n: number;
      readonly expected: string;
      readonly actual: string;
    }
  /** The user cancelled a link's loading, or changed the run, so its hash was not checked. Times are as displayed. */
  | { readonly kind: "partly-loaded"; readonly loaded: Micros; readonly of: Micros }
  /** A link from another engine version was rerun by command times, not replayed exactly. `leftOut` could not run. */
  | { readonly kind: "retold"; readonly by: "older" | "newer"; readonly leftOut: readonly SkippedCommand[] }
  /** The user's actions made these faults of the story impossible. */
  | { readonly kind: "left-out"; readonly faults: readonly SkippedFault[] }
  /** No such event occurs within a simulated minute, so the run did not move. */
  | { readonly kind: "nothing-to-step-to"; readonly step: StepKind }
  /** The run that this tab showed before could not be restored, so a new one has started. */
  | { readonly kind: "saved-run"; readonly why: "damaged" | "passwords" | "too-large" }
  /** The user has changed the run, and the browser does not keep it. */
  | { readonly kind: "not-saved"; readonly why: "storage" | "passwords" }
  /** The run has been restored with masks in place of its passwords. */
  | { readonly kind: "masked" }
  /** An invalid URL parameter was ignored. */
  | {
      readonly kind: "parameter";
      readonly name: string;
      readonly value: string;
      readonly nearest?: string | undefined;
    };
