/** Splits text by its punctuation, which works alike in English and Chinese. */
import { NO_TOPOLOGY, type TopologyView } from "../../../../engine/index.ts";

/** Blanks the names that a user gave, whose full stops and digits mean nothing. The text keeps its length. */
function withoutNames(text: string, { names, sites }: TopologyView): string {
  const given = [...Object.values(names).flatMap(({ wordings }) => wordings), ...sites.map(({ name }) => name)];
  return given
    .toSorted((a, b) => b.length - a.length)
    .reduce((rest, name) => rest.replaceAll(name, "_".repeat(name.length)), text);
}

export function sentencesOf(text: string, topology: TopologyView = NO_TOPOLOGY): string[] {
  const gaps = [...withoutNames(text, topology).matchAll(/(?<=[.?]) +|(?<=[。？]) */g)];
  const starts = [0, ...gaps.map((gap) => gap.index + gap[0].length)];
  return starts.map((start, i) => text.slice(start, gaps[i]?.index)).filter(Boolean);
}

/** The digit in a name, such as n1, api-3 or x=1, is not a number. */
export function hasNumber(sentence: string, topology: TopologyView = NO_TOPOLOGY): boolean {
  return /(?<![\w=-])\d/.test(withoutNames(sentence, topology));
}
