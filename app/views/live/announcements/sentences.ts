/** Splits text by its punctuation, which works alike in English and Chinese. */

export function sentencesOf(text: string): string[] {
  return text.split(/(?<=[.?]) +|(?<=[。？]) */).filter(Boolean);
}

/** The digit in a name, such as n1, api-3 or x=1, is not a number. */
export function hasNumber(sentence: string): boolean {
  return /(?<![\w=-])\d/.test(sentence);
}
