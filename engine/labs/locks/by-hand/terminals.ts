/** The terminal programs, one per backing system. They implement no lock, and can join any lab of that system. */
import { FAMILIES, type Family } from "../../../systems/all/about.ts";

export interface Terminal {
  /** The program id. */
  readonly id: string;
  readonly system: Family;
}

export const TERMINALS: readonly Terminal[] = FAMILIES.map((system) => ({ id: `${system}-by-hand`, system }));
