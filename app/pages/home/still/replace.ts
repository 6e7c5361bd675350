/** Replaces a still with the live page, and repeats there what the user has done. Nothing is painted in between. */
import { flushSync } from "react-dom";
import { currentEntry, updateEntry } from "../../../shared/url/history.ts";
import { type Action, actionsOn, findControl, keepingFocus } from "./controls.ts";

export function replaceStill(root: HTMLElement, render: () => void): void {
  const beforeReload = currentEntry().stillActions as readonly Action[] | undefined;
  const actions = actionsOn(root);
  if (beforeReload !== undefined) updateEntry({ stillActions: undefined });
  keepingFocus(root, () => {
    flushSync(render);
    for (const action of actions.length > 0 ? actions : (beforeReload ?? []))
      flushSync(() => repeat(action, findControl(root, action.control)));
  });
}

function repeat(action: Action, control: HTMLElement | undefined): void {
  if (control === undefined) return;
  if (action.does === "type") {
    // React takes a value that is assigned to the element itself for its own, and would see no change.
    Reflect.set(HTMLInputElement.prototype, "value", action.text, control);
    control.dispatchEvent(new Event("input", { bubbles: true }));
  } else if (action.does === "enter")
    control.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", bubbles: true }));
  else control.click();
}
