/**
 * The player's policy allows no second style element, so a chunk's rules join the page's sheet. A clone of that element
 * lacks them, and a browser's own serialization drops some declarations. So the element also keeps their text.
 */
type StyleElement = HTMLStyleElement & { added?: readonly string[] };

export const addedStyles = (style: StyleElement): readonly string[] => style.added ?? [];

export function addStyle(style: StyleElement, css: string): void {
  style.sheet?.insertRule(`@media all{${css}}`, style.sheet.cssRules.length);
  style.added = [...addedStyles(style), css];
  // An observer sees no change of a sheet, but it sees this attribute.
  style.dataset["added"] = String(style.added.length);
}
