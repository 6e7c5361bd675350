/** A still has the same controls as the live page, so the page can repeat what the user has done on it. */

const CONTROLS = "a, button, input, summary";

/** A control's name, and its place among the controls of that name. */
export type ControlId = readonly [name: string, place: number];

const nameOf = (control: Element): string => control.getAttribute("aria-label") ?? control.textContent;

function controlsNamed(root: HTMLElement, name: string): HTMLElement[] {
  // A still lacks the items of its closed menu.
  return [...root.querySelectorAll<HTMLElement>(CONTROLS)].filter(
    (control) => nameOf(control) === name && control.closest("details > div") === null,
  );
}

export function idOf(root: HTMLElement, control: HTMLElement): ControlId {
  const name = nameOf(control);
  return [name, controlsNamed(root, name).indexOf(control)];
}

export function findControl(root: HTMLElement, [name, place]: ControlId): HTMLElement | undefined {
  return controlsNamed(root, name)[place];
}

export type Action =
  | { readonly does: "click" | "enter"; readonly control: ControlId }
  | { readonly does: "type"; readonly control: ControlId; readonly text: string };

/** Oldest first. The still's script is not among the page's modules, so the two share this through the document. */
export function actionsOn(root: HTMLElement): Action[] {
  return JSON.parse(root.dataset["actions"] ?? "[]");
}

export function noteAction(root: HTMLElement, action: Action): void {
  root.dataset["actions"] = JSON.stringify([...actionsOn(root), action]);
}

/** Keeps the keyboard's focus on its control while the page is replaced. After a click, Space must still pause. */
export function keepingFocus(root: HTMLElement, replace: () => void): void {
  const active = document.activeElement;
  const focused = active instanceof HTMLElement && active.matches(":focus-visible") ? idOf(root, active) : undefined;
  replace();
  if (focused !== undefined) findControl(root, focused)?.focus();
}
