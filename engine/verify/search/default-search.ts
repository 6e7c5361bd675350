/** The search of a built-in lock with its default settings, whose verdicts are recorded. */
import { present } from "../../base/assert.ts";
import { isEqual } from "../../base/share.ts";
import { declarationOf } from "../../labs/catalog.ts";
import { type Fencing, fencingOf, type LabConfig, withFencing } from "../../labs/config.ts";
import { withProgram } from "../../labs/form.ts";
import { labOf } from "../../labs/cases/parts.ts";
import { RECORDED_CARDS } from "./recorded-cards.ts";
import { type CardRow, type PlacedCell, PROPERTIES, type Verdict } from "./report-card.ts";

export const RECORDED_SEED = 1;

/** The lab that the page searches when the program is chosen. */
export function defaultLab(program: string, fencing: Fencing = "reads"): LabConfig {
  return withFencing(withProgram(labOf("etcd-fair", "mended", []), present(declarationOf(program), program)), fencing);
}

/** A story or the form may spell out what the default lab leaves out: no parameters of a client's own, and one turn. */
function spelledOut(lab: LabConfig): LabConfig {
  const clients = lab.clients.map((client) => ({ params: {}, ...client }));
  return { ...lab, params: { again: false, ...lab.params }, clients };
}

/** A cell that shows a recorded verdict has no runs. */
export type ShownCell = PlacedCell & { readonly isRecorded?: true };

/** Empty unless exactly this search was recorded, because any other setting may change a verdict. */
export function recordedCells(seed: number, lab: LabConfig): ShownCell[] {
  const program = `${lab.system}-${lab.variant}`;
  const card = RECORDED_CARDS[program];
  const fencing = fencingOf(lab);
  if (card === undefined || seed !== RECORDED_SEED) return [];
  if (!isEqual(spelledOut(lab), spelledOut(defaultLab(program, fencing)))) return [];
  const verdicts = { reads: card.verdicts, writes: undefined, off: card.unfenced ?? card.verdicts }[fencing];
  const rows = Object.entries(verdicts ?? {}) as [CardRow, readonly Verdict[]][];
  return rows.flatMap(([row, inRow]) =>
    PROPERTIES.map((property, column) => ({
      row,
      property,
      verdict: present(inRow[column], "a verdict"),
      ...(property === "no-progress" && card.throws?.includes(row) && { throws: 1 }),
      runs: 0,
      failures: 0,
      example: undefined,
      isRecorded: true,
    })),
  );
}

/** The card of a running search, with the recorded verdict in each cell that the search has not decided yet. */
export function withRecorded(searched: readonly PlacedCell[], recorded: readonly ShownCell[]): readonly ShownCell[] {
  if (searched.length === 0) return recorded;
  return searched.map((cell) => {
    if (cell.verdict !== "pending") return cell;
    return recorded.find(({ row, property }) => row === cell.row && property === cell.property) ?? cell;
  });
}
