import { type KeyboardEvent, useEffect } from "react";

/** A ref that moves the focus into a view that the user has just opened. A view that a link opens does not take it. */
export function focusOnMount(element: HTMLElement | null): void {
  if (navigator.userActivation.isActive) element?.focus({ preventScroll: true });
}

/**
 * The elements that have had the focus, oldest first. One is not enough, because a dialog's opener may be the item of a
 * menu that has closed meanwhile.
 */
let trail: (HTMLElement | SVGElement)[] = [];

function onFocus({ target }: FocusEvent): void {
  if (target instanceof HTMLElement || target instanceof SVGElement)
    trail = [...trail.filter((element) => element.isConnected && element !== target), target];
}

/** After a click on the page, the user no longer works where the focus was before. */
function onPointer({ target }: PointerEvent): void {
  if (target instanceof Element && target.closest("dialog, [role=dialog], [role=menu]") === null) trail = [];
}

/** Calling it again has no effect. */
export function followFocus(): void {
  addEventListener("focusin", onFocus, true);
  addEventListener("pointerdown", onPointer, true);
}

/** If the focus has gone with its element, gives it to the latest element that can still take it. */
export function returnFocus(): void {
  for (const element of trail.toReversed())
    if (document.hasFocus() && document.activeElement === document.body) element.focus({ preventScroll: true });
}

/** For a dialog, a menu or a popover, which has the focus when it closes. */
export function useReturnFocus(): void {
  useEffect(() => returnFocus, []);
}

const MOVES: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

/** Lets the arrow keys move through the buttons of a group that has one tab stop. */
export function moveFocus(event: KeyboardEvent, group: Element | null): void {
  const by = MOVES[event.key];
  if (by === undefined || group === null) return;
  event.preventDefault();
  event.stopPropagation();
  const buttons = [...group.querySelectorAll("button")];
  buttons.at((buttons.findIndex((button) => button === event.target) + by) % buttons.length)?.focus();
}
