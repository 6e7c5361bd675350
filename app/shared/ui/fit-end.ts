/**
 * Truncates text to `room` pixels from the start, because names differ at the end. A binary search needs about ten
 * measurements, none of more characters than can fit.
 */
export function fitEnd(context: Pick<CanvasRenderingContext2D, "measureText">, text: string, room: number): string {
  // no character is narrower than a pixel
  const most = Math.max(1, Math.ceil(room));
  if (text.length <= most && context.measureText(text).width <= room) return text;
  let [fits, tooMany] = [0, Math.min(text.length, most) + 1];
  while (tooMany - fits > 1) {
    const letters = (fits + tooMany) >> 1;
    if (context.measureText(lastLetters(text, letters)).width <= room) fits = letters;
    else tooMany = letters;
  }
  return lastLetters(text, Math.max(1, fits));
}

/** An ellipsis and the last characters, without a leading lone surrogate. */
function lastLetters(text: string, letters: number): string {
  return `…${text.slice(text.length - letters).replace(/^[\udc00-\udfff]/, "")}`;
}
