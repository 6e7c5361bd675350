/** A driver would do the player's part of a repair: testing the grant, doing the work and releasing the lock. */
import { driverOf, type Prepared } from "../../failures/program.ts";

export function refuseDriver(prepared: Prepared): Prepared {
  if (driverOf(prepared) === undefined) return prepared;
  return { untested: "The program's default export must be a client that calls critical().", line: 0 };
}
