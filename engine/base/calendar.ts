/** The Gregorian calendar, because the engine may not use `Date`. */

/** Days from 1970-01-01 to the first of the month. Years start in March here, so that a leap day comes last. */
export function daysUntil(year: number, month: number): number {
  const [y, m] = month < 3 ? [year - 1, month + 9] : [year, month - 3];
  return (
    365 * y + Math.floor(y / 4) - Math.floor(y / 100) + Math.floor(y / 400) + Math.floor((153 * m + 2) / 5) - 719_468
  );
}

/** @param days since 1970-01-01 */
export function calendarDate(days: number): Readonly<Record<"year" | "month" | "day", number>> {
  let year = 1971 + Math.floor(days / 365.2425);
  let month = 12;
  while (daysUntil(year, 1) > days) year -= 1;
  while (daysUntil(year, month) > days) month -= 1;
  return { year, month, day: days - daysUntil(year, month) + 1 };
}
