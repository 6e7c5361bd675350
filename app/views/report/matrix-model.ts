/** Arranges a search's results for one property by line of pseudo-code and kind of fault. */
import {
  type CardCell,
  cellOf,
  type FailureKind,
  type LabFault,
  type LabFaultKind,
  type SearchResults,
} from "../../../engine/api/fault-search.ts";
import {
  declarationOf,
  lineOfStep,
  hasResource,
  type LabConfig,
  paramsOf,
  programOf,
  switchedOffIn,
} from "../../../engine/api/lock-labs.ts";
import { listingId } from "../live/panels/code/listing-reader.ts";
import { pseudoListingOf } from "../live/panels/code/pseudo-listings.ts";

export interface Row {
  /** From 1. Null for a step that the listing does not show, whose text is then the step's name. */
  readonly line: number | null;
  readonly text: string;
  /** Why the line has no cells. `no-step`: it is a condition or a loop header, which runs with the step before it. */
  readonly skipped: "off" | "not-reached" | "no-step" | null;
  /** A cell is null if the fault does not apply, as a lost reply does not to a line without a request. */
  readonly cells: readonly { readonly id: string; readonly kind: LabFaultKind; readonly cell: CardCell | null }[];
}

export interface ProgramRows {
  readonly program: string;
  readonly rows: readonly Row[];
}

type Site = Pick<LabFault, "program" | "step">;

/** The search always uses the counter where the program can. */
export const pseudoCodeOf = (program: string) =>
  pseudoListingOf(listingId({ program, usesCounter: hasResource(program) }));

/** The number of a step's line, from 1. Unlike the debugger's stops, this includes background steps. */
export function lineOf({ program, step }: Site): number | null {
  if (declarationOf(program)?.lock.takesSource) return lineOfStep(step);
  return pseudoCodeOf(program).findIndex(({ steps }) => steps.includes(step)) + 1 || null;
}

export function matrixOf(lab: LabConfig, results: SearchResults, property: FailureKind): readonly ProgramRows[] {
  const { reached, jobs, kinds } = results.plan;
  return [...new Set(reached.map(({ program }) => program))].map((program) => {
    const steps = reached.flatMap((site) => (site.program === program ? site.step : []));
    const row = (line: number | null, text: string, own: readonly string[], skipped: Row["skipped"]): Row => ({
      line,
      text,
      skipped,
      cells: kinds.map((kind) => {
        const includes = (job: Site & { kind: LabFaultKind }): boolean =>
          job.kind === kind && job.program === program && own.includes(job.step);
        const cell = jobs.some(includes) ? cellOf(results, property, includes) : null;
        return { id: `${program} ${line ?? text} ${kind} ${property}`, kind, cell };
      }),
    });
    if (lab.source !== undefined) {
      const rows = lab.source.text
        .trimEnd()
        .split(/\r\n?|\n/)
        .map((text, i) => {
          const own = steps.filter((step) => lineOfStep(step) === i + 1);
          return row(i + 1, text, own, own.length > 0 ? null : "no-step");
        });
      return { program, rows };
    }
    const lines = pseudoCodeOf(program);
    const client = lab.clients.findIndex((_, i) => programOf(lab, i) === program);
    const isOff = switchedOffIn(program, lines, paramsOf(lab, client));
    const listed = lines.map((line, i) => {
      const own = line.steps.filter((step) => lineOf({ program, step }) === i + 1);
      const unreached = own.length === 0 || line.sentence === "loop" ? "no-step" : "not-reached";
      return row(
        i + 1,
        line.text,
        own,
        isOff(line) ? "off" : own.some((step) => steps.includes(step)) ? null : unreached,
      );
    });
    const unlisted = steps.filter((step) => lineOf({ program, step }) === null);
    return { program, rows: [...listed, ...unlisted.map((step) => row(null, step, [step], null))] };
  });
}
