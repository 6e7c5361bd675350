/**
 * Stored runs of engine 8 must replay exactly, including the SQL that it refused or misread. The differences reach from
 * the lexer to the text of a value, so the server selects them for the length of one synchronous step instead of passing
 * a flag through every function.
 */
let isActive = false;

export const isEngine8 = (): boolean => isActive;

export function withEngine8(active: boolean, work: () => void): void {
  const before = isActive;
  isActive = active;
  try {
    work();
  } finally {
    isActive = before;
  }
}
