/**
 * Shortened to `room` pixels: the end tells names apart, so the beginning is what goes. Ten measurements do for a text of
 * any length, none of them longer than the room has letters.
 */
export function fitEnd(context: Pick<CanvasRenderingContext2D, "measureText">, text: string, room: number): string {
  // no letter of the page's fonts is narrower than a pixel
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

/** An ellipsis and the last letters; half a character (a lone surrogate) goes as well. */
function lastLetters(text: string, letters: number): string {
  return `…${text.slice(text.length - letters).replace(/^[\udc00-\udfff]/, "")}`;
}
