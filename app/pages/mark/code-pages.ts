/** Reads a list's file. Excel saves CSV in the system's code page, which the file does not name, so the teacher does. */
import { type DecodedText, decodeText, isEqual } from "../../../engine/index.ts";
import { bytesOf } from "../../shared/link/bytes-of.ts";
import { BYTES_MAX, type ListProblem, readList } from "./list.ts";

/** Names that the Encoding Standard accepts as labels. */
const CODE_PAGES = [
  "Windows-1252",
  "Windows-1250",
  "Windows-1251",
  "GBK",
  "Big5",
  "Shift-JIS",
  "EUC-KR",
  "Macintosh",
  "Windows-1253",
  "Windows-1254",
  "Windows-1255",
  "Windows-1256",
  "Windows-1257",
  "Windows-1258",
  "Windows-874",
] as const;
const EXCERPT_LINES = 10;
const SAMPLES_MAX = 5;
const SAMPLE_LENGTH_MAX = 60;
const NOT_ASCII = /\P{ASCII}/u;
const [LF, CR] = [0x0a, 0x0d];

export type CodePage = (typeof CODE_PAGES)[number];

/** One way to read a file that is not valid Unicode. */
export interface Reading {
  readonly codePage: CodePage;
  /** The code page applies only to the lines that are not valid UTF-8, as in a list that was joined from two files. */
  readonly isMixed: boolean;
  readonly text: string;
  /** The first names that depend on the choice, and any later one that tells it from a similar choice. */
  readonly samples: readonly string[];
}

export type ListFile =
  { readonly text: string } | { readonly readings: readonly Reading[] } | { readonly problem: ListProblem };

export async function readListFile(file: Blob): Promise<ListFile> {
  if (file.size > BYTES_MAX) return { problem: "too-large" };
  const bytes = await bytesOf(file);
  const { text, isValid } = decodeText(bytes);
  if (isValid) return { text };
  // No code page would repair a workbook or a list without links.
  const list = readList(text);
  if (typeof list === "string") return { problem: list };
  const readings = readingsOf(bytes, new Set(list.entries.map(({ name }) => name)));
  return readings.length > 0 ? { readings } : { problem: "not-text" };
}

/** Leaves out the code pages in which the bytes are invalid. */
function readingsOf(bytes: Uint8Array, utf8Names: ReadonlySet<string>): Reading[] {
  const lines = linesOf(bytes).map((line) => ({ line, ...decodeText(line) }));
  const invalid = [...lines.keys()].filter((i) => !lines[i]?.isValid);
  const utf8 = [...lines.keys()].filter((i) => lines[i]?.isValid && NOT_ASCII.test(lines[i].text));
  // Parsing a long list in every code page would take seconds. The start has the header, and a link may follow its name.
  const starts = [[...lines.keys()], invalid, utf8].flatMap((indexes) => indexes.slice(0, EXCERPT_LINES));
  const shown = new Set([...starts, ...firstUses(lines.map(({ line }) => line))]);
  const excerptOf = (text: string): string =>
    text
      .split(/(?<=\n|\r(?!\n))/)
      .filter((_, i) => shown.has(i) || shown.has(i - 1))
      .join("");
  const readAll = (isMixed: boolean, decode: (codePage: CodePage) => DecodedText[]): Reading[] =>
    CODE_PAGES.flatMap((codePage) => {
      const parts = decode(codePage);
      if (!parts.every(({ isValid }) => isValid)) return [];
      const text = parts.map((part) => part.text).join("");
      return { codePage, isMixed, text, samples: samplesOf(excerptOf(text), utf8Names) };
    });
  const whole = readAll(false, (codePage) => [decodeText(bytes, codePage)]);
  if (utf8.length === 0 && whole.length > 0) return shortened(whole);
  const mixed = readAll(true, (codePage) => lines.map((one) => (one.isValid ? one : decodeText(one.line, codePage))));
  return shortened(utf8.length < invalid.length ? [...whole, ...mixed] : [...mixed, ...whole]);
}

/** For each byte outside ASCII, the index of the first line that has it. */
function firstUses(lines: readonly Uint8Array[]): Iterable<number> {
  const firsts = new Map<number, number>();
  for (const [i, line] of lines.entries())
    for (const byte of line) if (byte > 0x7f && !firsts.has(byte)) firsts.set(byte, i);
  return firsts.values();
}

/** Two code pages may agree on the first names, and differ in a later one. */
function shortened(readings: readonly Reading[]): Reading[] {
  const startOf = ({ samples }: Reading): string[] => samples.slice(0, SAMPLES_MAX);
  return readings.map((reading) => {
    const telling = readings
      .filter((other) => isEqual(startOf(other), startOf(reading)))
      .flatMap((other) => reading.samples.find((sample) => !other.samples.includes(sample)) ?? []);
    const samples = [...new Set([...startOf(reading), ...telling])];
    return { ...reading, samples: samples.map((sample) => sample.slice(0, SAMPLE_LENGTH_MAX)) };
  });
}

/** No code page has a line ending's byte inside a character. */
function linesOf(bytes: Uint8Array): Uint8Array[] {
  const lines: Uint8Array[] = [];
  for (let [start, end] = [0, 1]; end <= bytes.length; end += 1)
    if (end === bytes.length || bytes[end - 1] === LF || (bytes[end - 1] === CR && bytes[end] !== LF))
      lines.push(bytes.subarray(start, (start = end)));
  return lines;
}

/** A stray name comes first, wherever it is in the list. If every name is ASCII, other words stand in. */
function samplesOf(text: string, utf8Names: ReadonlySet<string>): string[] {
  const list = readList(text);
  const names =
    typeof list === "string" ? [] : list.entries.map(({ name }) => name).filter((one) => NOT_ASCII.test(one));
  const samples = names.length > 0 ? names : text.split(/[\s,;"]+/).filter((word) => NOT_ASCII.test(word));
  return [...new Set(samples)].toSorted((a, b) => Number(utf8Names.has(a)) - Number(utf8Names.has(b)));
}
