/**
 * Compatibility with engine 8, an earlier version of the simulation. Its stored runs must replay exactly, including the
 * SQL that it refused or misread. The differences range from the lexer to value formatting, so the server sets a
 * module-level flag for one synchronous step instead of passing it through every function.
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
