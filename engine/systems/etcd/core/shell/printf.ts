/** `echo` and `printf`, as bash has them. Their output is a byte string. */
import { type Bytes, fromText } from "../api/bytes.ts";
import { Unsupported } from "./filters/filter.ts";

const CONTROLS: Readonly<Record<string, Bytes>> = {
  a: "\x07",
  b: "\b",
  e: "\x1b",
  E: "\x1b",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
  v: "\v",
  "\\": "\\",
};

const ECHO_ESCAPE = /\\(?:0[0-7]{0,3}|x[\da-fA-F]{1,2}|[abeEfnrtv\\cuU])/g;
const FORMAT_PART = /(\\(?:[0-7]{1,3}|x[\da-fA-F]{0,2}|[abeEfnrtv\\uU"'?]))|%[^A-Za-z%]*l*.?|[^][^\\%]*/g;
const CONVERSION = /^%(-?)(0?)([1-9]\d{0,3})?l{0,2}([sdiuxXo])$/;
const RADIXES: Readonly<Record<string, number>> = { x: 16, X: 16, o: 8 };

function unescaped(escape: Bytes): Bytes {
  const body = escape.slice(1);
  if (/^[cuUx]$/.test(body)) throw new Unsupported(escape);
  if (/^\d/.test(body)) return String.fromCharCode(Number.parseInt(body, 8) & 0xff);
  return body.startsWith("x") ? String.fromCharCode(Number.parseInt(body.slice(1), 16)) : (CONTROLS[body] ?? body);
}

export function echo(args: readonly string[]): Bytes {
  const first = [...args, ""].findIndex((arg) => !/^-[neE]+$/.test(arg));
  const options = args.slice(0, first).join("");
  const text = fromText(args.slice(first).join(" "));
  const hasEscapes = options.lastIndexOf("e") > options.lastIndexOf("E");
  return (hasEscapes ? text.replaceAll(ECHO_ESCAPE, unescaped) : text) + (options.includes("n") ? "" : "\n");
}

/** Yields the output in pieces, so that the caller can stop at its limit. The format repeats while arguments remain. */
export function* printf(args: readonly string[]): Generator<Bytes> {
  const [format, ...values] = args[0] === "--" ? args.slice(1) : args;
  if (format === undefined) throw new Unsupported("without a format");
  if (args[0] !== "--" && /^-./s.test(format)) throw new Unsupported(format.slice(0, 2));
  const { texts, conversions } = parseFormat(fromText(format));
  let used = 0;
  do {
    yield texts[0] ?? "";
    for (const [i, conversion] of conversions.entries())
      yield converted(conversion, values[used + i] ?? "") + texts[i + 1];
    used += conversions.length;
  } while (used > 0 && used < values.length);
}

/** The texts stand before, between and after the conversions. */
function parseFormat(format: Bytes): { readonly texts: readonly Bytes[]; readonly conversions: readonly string[] } {
  const texts = [""];
  const conversions: string[] = [];
  for (const [part, escape] of format.matchAll(FORMAT_PART))
    if (part.startsWith("%") && part !== "%%") {
      conversions.push(part);
      texts.push("");
    } else texts[conversions.length] += escape === undefined ? part.replace("%%", "%") : unescaped(escape);
  return { texts, conversions };
}

function converted(conversion: string, value: string): Bytes {
  const [, left, zeros, digits = 0, kind] = CONVERSION.exec(conversion) ?? [];
  if (kind === undefined) throw new Unsupported(conversion);
  const width = Number(digits);
  const text = kind === "s" ? fromText(value) : integerText(kind, value);
  if (left) return text.padEnd(width);
  if (!zeros || kind === "s") return text.padStart(width);
  return text.startsWith("-") ? `-${text.slice(1).padStart(width - 1, "0")}` : text.padStart(width, "0");
}

/** Lease and member IDs have 64 bits, which JavaScript's numbers would round. */
function integerText(kind: string, value: string): string {
  const [, sign, digits] = /^[ \t]*([-+]?)(0x[\da-f]{1,16}|0[0-7]{0,21}|[1-9]\d{0,19})$/i.exec(value || "0") ?? [];
  const bits = kind === "d" || kind === "i" ? 63n : 64n;
  const size = digits === undefined ? null : BigInt(digits.replace(/^0(?=\d)/, "0o"));
  if (size === null || size >> bits > 0n) throw new Unsupported(`%${kind} '${value}'`);
  const number = sign === "-" ? -size : size;
  const text = (bits === 64n ? BigInt.asUintN(64, number) : number).toString(RADIXES[kind] ?? 10);
  return kind === "X" ? text.toUpperCase() : text;
}
