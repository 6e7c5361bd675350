import { clientName, type LabClientView } from "../../../../engine/index.ts";
import { isVariableName, declarationOf } from "../../../../engine/api/lock-labs.ts";
import { linesOf } from "./position.ts";
import { valueText } from "./value-text.ts";

/** A client's variables, with the queue as it last read it if its pseudo-code has that variable. */
export function variablesOf({ program, variables: raw, listed }: LabClientView): LabClientView["variables"] {
  const variables = raw
    .filter(({ name }) => isVariableName(name))
    .map(({ name, value }) => ({ name, value: valueText(value) }));
  // A user's program has many, and the latest matter most.
  if (declarationOf(program)?.lock.takesSource) return variables.toReversed();
  const isRead = linesOf(program, "pseudo").some(
    ({ sentence, steps }) => sentence === "list" && steps.includes(listed?.step ?? ""),
  );
  if (listed === undefined || !isRead) return variables;
  const names = listed.first.map((id) => (id === null ? "?" : clientName(id)));
  const value = `[${[...names, ...(listed.length > names.length ? ["…"] : [])].join(",")}]`;
  return [...variables, { name: "queue", value }];
}
