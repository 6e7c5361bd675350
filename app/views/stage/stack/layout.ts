/** Decides what of the whole stack fits. All lengths are in rem. */

export interface Room {
  readonly width: number;
  readonly height: number;
}

const ROWS_BELOW = 34;
const CARD = 10.75;
/** A log row with two lines of text, and one with a single line. */
const ROW = { tall: 2.25, thin: 1.375 };

/** On a phone, the clients are rows. */
export const isNarrow = (width: number): boolean => width < ROWS_BELOW;

export const cardsIn = (width: number, clients: number): number =>
  Math.max(3, Math.min(clients, Math.floor(width / CARD)));

interface LogNeeds {
  readonly members: number;
  /** Each row begins with its member's circle. */
  readonly hasHeads: boolean;
  /** A service's name is longer than a lock client's letter. */
  readonly hasLongNames: boolean;
}

export interface LogLayout {
  readonly columns: number;
  readonly isThin: boolean;
  readonly nameWidth: number;
  /** Whether each member's revision and each entry's have room. */
  readonly hasRevisions: boolean;
}

export function logLayout({ width, height }: Room, { members, hasHeads, hasLongNames }: LogNeeds): LogLayout {
  const hasRevisions = !hasHeads || (width >= 50 && height >= 2.5 + members * ROW.tall);
  const isThin = !isNarrow(width) && height < (hasRevisions ? 2.4 : 1.2) + members * ROW.tall;
  const nameWidth = hasHeads ? (isThin ? 18 : isNarrow(width) ? 10.75 : 11.75) : isThin ? 6 : 5;
  const cell = (hasLongNames ? 6.5 : isNarrow(width) ? 4.5 : 5.25) + (isThin ? 2.5 : 0);
  const columns = Math.max(1, Math.floor((width - nameWidth - (hasRevisions ? 5 : 0.75)) / cell));
  return { columns, isThin, nameWidth, hasRevisions };
}
