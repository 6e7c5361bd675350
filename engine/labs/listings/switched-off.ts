/** Finds the lines of a listing that the settings switch off, so that the code on screen is the code that runs. */
import { declarationOf } from "../catalog.ts";
import type { LockParams } from "../program.ts";
import type { MarkedLine } from "./lines.ts";

/**
 * @param pseudo the program's pseudo-code, whose `=sentence` markers say what each step is for
 * @returns a test for a line of the program in any language
 */
export function switchedOffIn(
  program: string,
  pseudo: readonly MarkedLine[],
  { ownDeadline, replicas, beatFirst }: LockParams,
): (line: MarkedLine) => boolean {
  const fields = declarationOf(program)?.fields ?? [];
  const isOff: Readonly<Record<string, boolean>> = {
    deadline: fields.includes("ownDeadline") && !ownDeadline,
    replicas: fields.includes("replicas") && replicas === 0,
    renew: fields.includes("renews") && beatFirst === null,
  };
  const off = pseudo.flatMap(({ sentence = "", steps }) => (isOff[sentence] === true ? steps : []));
  return ({ steps }) => steps.length > 0 && steps.every((step) => off.includes(step));
}
