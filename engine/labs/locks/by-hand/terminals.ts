/** No lock, and so no lab of its own: a person at a terminal can join any lab of that system. */
import { FAMILIES, type Family } from "../../../systems/all/about.ts";

export interface Terminal {
  /** Of its program. */
  readonly id: string;
  readonly system: Family;
}

export const TERMINALS: readonly Terminal[] = FAMILIES.map((system) => ({ id: `${system}-by-hand`, system }));
