import type { KeyboardEvent } from "react";

/** Whether a key asks for the menu of the element that has the focus. */
export function isMenuKey({ key, shiftKey, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  if (ctrlKey || metaKey || altKey) return false;
  return key.toLowerCase() === "m" || key === "ContextMenu" || (shiftKey && key === "F10");
}
