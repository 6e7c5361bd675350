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

/** A value that a program has built from its client's id, such as the owner `c2/476d`, with the client's name instead. */
export const withClientNames = (value: string): string =>
  value.replaceAll(/(?<![\w-])c[1-9]\d?(?=[/=:]|$)/g, clientName);
