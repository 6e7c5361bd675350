/**
 * Extracts the user's input from a pasted transcript of `etcdctl txn -i`, in which it alternates with the tool's
 * prompts.
 */
const HEADINGS = [/^#?\s*compares:/, /^#?\s*success requests\b.*:/, /^#?\s*failure requests\b.*:/];

/** @returns the user's input and the number of characters consumed; null if `text` is not such a transcript */
export function typedIntoTxn(
  args: readonly string[],
  text: string,
): { readonly typed: string; readonly length: number } | null {
  if (!args.includes("txn")) return null;
  const before = /^\s*/.exec(text)?.[0].length ?? 0;
  if (!HEADINGS[0]?.test(text.slice(before))) return null;
  let at = before;
  let typed = "";
  let part = 0;
  while (at < text.length) {
    const end = text.indexOf("\n", at);
    const next = end < 0 ? text.length : end + 1;
    const line = text.slice(at, next).trim();
    if (HEADINGS[part]?.test(line) === true) {
      if (part > 0) typed += "\n";
      part += 1;
    } else if (line !== "") typed += `${line}\n`;
    // The last section either ends with an empty line or is empty.
    else if (part === HEADINGS.length) break;
    at = next;
  }
  return part < HEADINGS.length ? null : { typed: `${typed}\n`, length: at };
}
