/** Closes an open `Disclosure` as a menu closes. It needs no React, so the static pages use it too. */
const OPEN = "details[data-menu][open]";

function close(menu: HTMLDetailsElement, takesFocus: boolean): void {
  menu.open = false;
  if (takesFocus) menu.querySelector("summary")?.focus();
}

function onEvent(event: Event): void {
  const target = event.target instanceof Element ? event.target : null;
  for (const menu of document.querySelectorAll<HTMLDetailsElement>(OPEN))
    if (event instanceof KeyboardEvent) {
      if (event.key === "Escape") close(menu, true);
    } else if (!menu.contains(target)) close(menu, false);
    // A dialog that the item opens returns the focus to the menu's button. A switch leaves the menu open.
    else if (event.type === "click" && target?.closest("a, button:not([aria-pressed])")) close(menu, true);
}

/** Calling it again has no effect. */
export function closeMenusOnUse(): void {
  for (const type of ["click", "focusin", "keydown"]) addEventListener(type, onEvent, true);
}
