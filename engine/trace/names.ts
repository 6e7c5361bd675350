import type { ProcessId } from "../bus/command.ts";

/** The display name of a lab client: c1 is A, c27 is AA. */
export function clientName(id: string): string {
  let n = Number(id.slice(1));
  if (!Number.isSafeInteger(n) || n < 1) return id;
  let letters = "";
  for (; n > 0; n = Math.floor((n - 1) / 26)) letters = String.fromCharCode(65 + ((n - 1) % 26)) + letters;
  return letters;
}

/** The display name of any process. A server is shown by its id. */
export const processName = (id: string): string => (id.startsWith("c") ? clientName(id) : id);

/** Gives a process the name that readers know it by. */
export type Namer = (id: ProcessId) => string;

/** Names the members of a note's list, which has spaces between their ids. A name may have spaces of its own. */
export function namedList(ids: string | number | null | undefined, nameOf: Namer): string {
  const names = String(ids)
    .split(" ")
    .map((id) => nameOf(id as ProcessId));
  return names.join(" ") === ids ? ids : names.join(", ");
}

/** The label of a membership entry, such as "add learner n4, remove n2", in which each step ends in a member's id. */
export const namedChange = (label: string, nameOf: Namer): string =>
  label.replaceAll(/n\d+(?=,|$)/g, (id) => nameOf(id as ProcessId));

/** A value that a program has built from its client's id, such as the owner `c2/476d`, with the client's name instead. */
export const withClientNames = (value: string): string =>
  value.replaceAll(/(?<![\w-])c[1-9]\d?(?=[/=:]|$)/g, clientName);
