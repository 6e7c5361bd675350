import { labelWordings, type PartLabels } from "../../../../engine/api/replay.ts";
import { wordingWithin } from "../../../shared/width-in-letters.ts";

/** The letters that fit on a client's card, where there are two cards and where there are more. */
export const CARD_LETTERS = { pair: 24, row: 14 } as const;

/** The longest wording within this many letters, or else the shortest. */
export function shortLabel(labels: PartLabels | undefined, part: string, letters: number): string | undefined {
  const wordings = labelWordings(labels, part);
  return wordingWithin(wordings, letters) ?? wordings.at(-1);
}
