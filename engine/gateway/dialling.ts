/** A client library opens one connection to each member, all at once, and spreads its calls over them. */
import { type Micros, MS } from "../base/units.ts";
import type { ProcessId } from "../bus/command.ts";

const DIALLING: Micros = 250 * MS;

export interface Dialled {
  /** Identifies the operating system's process. */
  readonly process: string;
  readonly member: ProcessId;
  readonly openedAt: Micros;
}

/**
 * The workers that a connection which has named no lease may belong to: those that dialled only other members at the
 * same time.
 *
 * @param linked the connections whose workers are known
 */
export function diallersOf<Worker>(own: Dialled, linked: readonly (readonly [Dialled, Worker])[]): Worker[] {
  const near = linked.filter(
    ([{ process, openedAt }]) => process === own.process && Math.abs(openedAt - own.openedAt) < DIALLING,
  );
  const served = new Set(near.flatMap(([{ member }, worker]) => (member === own.member ? [worker] : [])));
  return [...new Set(near.flatMap(([, worker]) => (served.has(worker) ? [] : [worker])))];
}
