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

interface Usage {
  /** Oldest first. */
  readonly clicked: readonly ControlId[];
  /** The control that has the keyboard's focus. */
  readonly focused: ControlId | undefined;
}

/** The still's script is not among the page's modules, so the two share this through the document. */
export function readUsage(root: HTMLElement): Usage {
  const active = document.activeElement;
  const hasFocus = active instanceof HTMLElement && active.matches(":focus-visible");
  return { clicked: JSON.parse(root.dataset["clicked"] ?? "[]"), focused: hasFocus ? idOf(root, active) : undefined };
}

export function noteClick(root: HTMLElement, control: HTMLElement): void {
  root.dataset["clicked"] = JSON.stringify([...readUsage(root).clicked, idOf(root, control)]);
}
