/** Lock conflicts, from the two tables in the manual's chapter "Explicit Locking". */

/** The conflict matrix. X marks a conflict, and the columns are in the same order as the rows. */
const CONFLICTS = {
  AccessShare: ".......X",
  RowShare: "......XX",
  RowExclusive: "....XXXX",
  ShareUpdateExclusive: "...XXXXX",
  Share: "..XX.XXX",
  ShareRowExclusive: "..XXXXXX",
  Exclusive: ".XXXXXXX",
  AccessExclusive: "XXXXXXXX",
};

export type LockMode = keyof typeof CONFLICTS;
export const LOCK_MODES = Object.keys(CONFLICTS) as readonly LockMode[];

export function conflicts(a: LockMode, b: LockMode): boolean {
  return CONFLICTS[a][LOCK_MODES.indexOf(b)] === "X";
}

/** Row lock modes conflict like these table modes, which are also used for the tuple lock while waiting. */
export const ROW_MODES = {
  "key share": "AccessShare",
  share: "RowShare",
  "no key update": "Exclusive",
  update: "AccessExclusive",
} as const satisfies Record<string, LockMode>;

export type RowMode = keyof typeof ROW_MODES;
