/** Estimates a text's width in Latin letters. A Chinese character or an emoji is about as wide as two. */
export const widthInLetters = (text: string): number =>
  text.length + (text.match(/[\u2e80-\ud7ff\uff00-\uffef]/g)?.length ?? 0);

/** The first wording that is no wider than this many letters. */
export const wordingWithin = (wordings: readonly string[], letters: number): string | undefined =>
  wordings.find((text) => widthInLetters(text) <= letters);
