/** What the course's pages share, so that Next leads from one to the other. */
import { readStored, removeStored, writeStored } from "./storage.ts";

/** The page that follows the essentials, from the site's root. */
export const END_CARD_PATH = "stories/essentials/";

const FOCUS_KEY = "lockstep.focus-next";

/** Each step is a page of its own, so a reader who came with the keyboard would have to find Next again. */
export function takeFocus(button: HTMLElement | null): void {
  if (button === null || readStored("sessionStorage", FOCUS_KEY) !== true) return;
  removeStored("sessionStorage", FOCUS_KEY);
  button.focus({ preventScroll: true });
}

export function passFocusOn(button: Element): void {
  if (button.matches(":focus-visible")) writeStored("sessionStorage", FOCUS_KEY, true);
}
