/** Blanks the parts of a pasted text that do not affect its behavior. No line moves. */
import { translate } from "../translate.ts";

const FENCED = /^(\s*(?:```|~~~)[^\n]*\n)([^]*\n)( *(?:```|~~~)+\s*)$/;
/** Comments and strings are matched first, so that their contents stay as they are. */
const VERBATIM = /\/\/.*|\/\*[^]*?\*\/|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`(?:\\[^]|[^`\\])*`/;
const ZERO_WIDTH = /[\u200b-\u200f\u2060]/;
/** Only decorators that wire classes together can be dropped. Any other may change what a method does. */
const WIRING =
  /@(?:inject\w*|optional|global|service|singleton|provide|autowired)\b(?:\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\))?/;
const IGNORED = new RegExp(`(${VERBATIM.source})|${ZERO_WIDTH.source}|${WIRING.source}`, "gi");

const blank = (text: string): string => text.replaceAll(/[^\n]/g, " ");

const withoutFence = (text: string): string =>
  text.replace(FENCED, (_, open: string, code: string, close: string) => blank(open) + code + blank(close));

/** The patterns here do not know regular expression literals, so a text that parses is left alone. */
export function repaired(text: string, repair: (text: string) => string): string {
  // A fenced text can parse, as a chain of template literals.
  if (FENCED.test(text)) return repair(text);
  try {
    translate(text, false);
    return text;
  } catch {
    return repair(text);
  }
}

export const cleaned = (text: string): string =>
  withoutFence(text).replaceAll(IGNORED, (match, verbatim?: string) => verbatim ?? blank(match));

export const withoutPasteMarks = (text: string): string =>
  withoutFence(text).replaceAll(IGNORED, (match) => (match.length === 1 ? " " : match));

export const withoutComments = (text: string): string =>
  text.replaceAll(IGNORED, (match) => (match.startsWith("/") ? blank(match) : match));
