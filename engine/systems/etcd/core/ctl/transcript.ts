/**
 * Extracts the user's input from a pasted transcript of `etcdctl txn -i`, in which it alternates with the tool's
 * prompts.
 */
import { CURRENT_RULES, type EngineRules } from "../shell/engine-rules.ts";
import { TXN_HEADINGS, TXN_REQUEST, TXN_RESULT } from "../shell/printed.ts";

/** @returns the user's input and the number of characters consumed; null if `text` is not such a transcript */
export function typedIntoTxn(
  args: readonly string[],
  text: string,
  { siftsPastedInput }: EngineRules = CURRENT_RULES,
): { readonly typed: string; readonly length: number } | null {
  if (!args.includes("txn")) return null;
  const before = /^\s*/.exec(text)?.[0].length ?? 0;
  if (!TXN_HEADINGS[0]?.test(text.slice(before))) return null;
  let at = before;
  let typed = "";
  let part = 0;
  while (at < text.length) {
    const end = text.indexOf("\n", at);
    const next = end < 0 ? text.length : end + 1;
    const line = text.slice(at, next).trim();
    if (siftsPastedInput && part === TXN_HEADINGS.length) {
      const last = lastPart(text.slice(at));
      return { typed: `${typed}${last.replaceAll(/^\s+/gm, "")}\n`, length: at + last.length };
    }
    if (siftsPastedInput && (TXN_RESULT.test(line) || (part > 0 && TXN_HEADINGS[0]?.test(line)))) return null;
    if (TXN_HEADINGS[part]?.test(line) === true) {
      if (part > 0) typed += "\n";
      part += 1;
    } else if (line !== "") typed += `${line}\n`;
    // The last section either ends with an empty line or is empty.
    else if (part === TXN_HEADINGS.length) break;
    at = next;
  }
  return part < TXN_HEADINGS.length ? null : { typed: `${typed}\n`, length: at };
}

/** The failure requests end at the printed result. Without one, they end at the first empty line. */
function lastPart(text: string): string {
  let firstGap: number | undefined;
  let at = 0;
  for (const [whole] of text.matchAll(/[^\n]*\n/gy)) {
    const line = whole.trim();
    if (TXN_RESULT.test(line)) return text.slice(0, at);
    if (line === "") firstGap ??= at;
    else if (firstGap !== undefined && !TXN_REQUEST.test(line)) break;
    else if (/^[$#]?\s*\S*etcdctl\s|^\$ /.test(line)) break;
    at += whole.length;
  }
  return text.slice(0, firstGap ?? at);
}
