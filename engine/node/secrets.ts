/** Replaces the clients' passwords and values in the text that a report repeats, such as a test's output. */
import type { ClientSecrets } from "../mask/clients.ts";
import type { Bytes } from "../systems/etcd/core/api/bytes.ts";
import { joined, type Span, Substrings } from "../base/substrings.ts";

const REPLACEMENT = "***";
/** In bytes. Shorter text occurs by chance, so such a value is kept, and such a password must be a whole word. */
const DISTINCTIVE = 8;

/** Languages disagree on which characters they escape, and how, so the text is decoded instead of the secret encoded. */
interface Encoding {
  readonly escapes: RegExp;
  readonly decode: (escape: string) => string;
}

const CONTROLS: Readonly<Record<string, string>> = { a: "\x07", b: "\b", f: "\f", n: "\n", r: "\r", t: "\t", v: "\v" };
const fromHex = (digits: string): string => String.fromCharCode(Number.parseInt(digits, 16));
const ENCODINGS: readonly Encoding[] = [
  // JSON, the string literals of most languages, and protobuf's text format.
  {
    escapes: /\\(?:u[\da-fA-F]{4}|x[\da-fA-F]{2}|[0-3][0-7]{2}|.)/g,
    decode(escape) {
      if (escape.length === 2) return CONTROLS[escape.charAt(1)] ?? escape.charAt(1);
      return escape.charAt(1) <= "3"
        ? String.fromCharCode(Number.parseInt(escape.slice(1), 8))
        : fromHex(escape.slice(2));
    },
  },
  { escapes: /%[\da-f]{2}/gi, decode: (escape) => fromHex(escape.slice(1)) },
  // A coloured diff interrupts a secret with control sequences, which the reports leave out.
  { escapes: /\p{Cc}\[[\d;]*[A-Za-z]|(?![\t\n])\p{Cc}/gu, decode: () => "" },
];
/** A runner's JSON output can quote a message that quotes a value. */
const NESTING_MAX = 2;

export class Secrets {
  /** Most searches print nothing, so a secret is indexed only when some text is redacted. */
  readonly #unindexed = new Set<Bytes>();
  readonly #forms = new Substrings();

  add({ passwords, values }: ClientSecrets): void {
    for (const password of passwords) this.#unindexed.add(password);
    for (const value of values) if (value.length >= DISTINCTIVE) this.#unindexed.add(value);
  }

  redact(text: string): string {
    for (const secret of this.#unindexed) for (const form of formsOf(secret)) this.#forms.add(form);
    this.#unindexed.clear();
    if (this.#forms.isEmpty) return text;
    const spans = this.#spansIn(text, NESTING_MAX);
    const kept = spans.map(([start], i) => text.slice(spans[i - 1]?.[1], start));
    return [...kept, text.slice(spans.at(-1)?.[1])].join(REPLACEMENT);
  }

  #spansIn(text: string, nesting: number, encodings: readonly Encoding[] = ENCODINGS): Span[] {
    const plain = this.#forms.spansIn(text, (start, end) => isRecognisable(text, start, end));
    if (nesting === 0) return joined(plain);
    const encoded = encodings.flatMap((encoding) => {
      const decoded = text.replace(encoding.escapes, encoding.decode);
      if (decoded === text) return [];
      return spansBeforeDecoding(this.#spansIn(decoded, nesting - 1, [encoding]), text, encoding);
    });
    return joined(plain.concat(encoded));
  }
}

/** The ways to print a secret that no entry of `ENCODINGS` undoes. */
function formsOf(secret: Bytes): Set<string> {
  const bytes = Buffer.from(secret, "latin1");
  const [text, base64] = [bytes.toString(), bytes.toString("base64")];
  // Test runners indent or prefix each line of a message.
  const lines = text.split(/[\r\n]/).map((line) => line.trim());
  const variants = [...lines, base64.replaceAll("=", ""), bytes.toString("base64url")];
  // Escaped bytes decode to `secret` itself, and a query string has "+" for a space.
  const whole = [text, secret, secret.replaceAll(" ", "+"), base64];
  return new Set([...whole, ...variants.filter((variant) => Buffer.byteLength(variant) >= DISTINCTIVE)]);
}

function isRecognisable(text: string, start: number, end: number): boolean {
  if (end - start >= DISTINCTIVE || Buffer.byteLength(text.slice(start, end)) >= DISTINCTIVE) return true;
  return [start, end].every((edge) => !/\w\w/.test(text.charAt(edge - 1) + text.charAt(edge)));
}

/** Translates the ordered spans of the decoded text to positions in `text`. */
function spansBeforeDecoding(spans: readonly Span[], text: string, { escapes, decode }: Encoding): Span[] {
  const matches = text.matchAll(escapes);
  let [next, shift]: [RegExpExecArray | undefined, number] = [spans.length > 0 ? matches.next().value : undefined, 0];
  const before = (position: number): number => {
    for (; next !== undefined && next.index - shift < position; next = matches.next().value)
      shift += next[0].length - decode(next[0]).length;
    return position + shift;
  };
  return spans.map(([start, end]) => [before(start), before(end)]);
}
