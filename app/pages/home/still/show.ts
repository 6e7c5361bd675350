/** Puts a still on the page, and notes what the user does with it until the live page replaces it. */
import { updateEntry } from "../../../shared/url/history.ts";
import { withAppearance } from "../../../shared/url/location.ts";
import { actionsOn, idOf, keepingFocus, noteAction } from "./controls.ts";

/** @param crashed the same page after the leader's crash, if the opening has that recorded */
export function showStill(root: HTMLElement, opening: string, crashed: string | undefined): void {
  // A screen reader announces a change only in an element that was there before.
  const news = Object.assign(document.createElement("p"), { className: "sr-only", role: "status" });
  const onClick = (event: MouseEvent): void => {
    const control = (event.target as Element).closest<HTMLElement>("button, summary");
    if (control === null) return;
    event.preventDefault();
    // The second half of a double click would hit whatever the first has brought up.
    if (event.detail > 1 || control.matches("[aria-disabled=true], [aria-busy=true]")) return;
    const isFirst = actionsOn(root).length === 0;
    noteAction(root, { does: "click", control: idOf(root, control) });
    if (isFirst && crashed !== undefined && "crashes" in control.dataset) {
      // A command that the page has shown survives a reload.
      updateEntry({ stillActions: actionsOn(root) });
      keepingFocus(root, () => draw(root, crashed, onClick));
    } else control.setAttribute("aria-busy", "true");
    news.textContent = [...root.querySelectorAll("[data-news]")].map(({ textContent }) => textContent).join(" ");
  };
  root.replaceChildren(document.createElement("div"), news);
  draw(root, opening, onClick);
  addEventListener("keydown", crashOnShortcut);
}

/** `L` crashes the leader, as on the live page. Once that has replaced the still, this finds no button. */
function crashOnShortcut({ key, ctrlKey, metaKey, altKey, target }: KeyboardEvent): void {
  if (key.toLowerCase() !== "l" || ctrlKey || metaKey || altKey || target instanceof HTMLInputElement) return;
  document.querySelector<HTMLElement>("[data-crashes]:not([aria-hidden])")?.click();
}

function draw(root: HTMLElement, markup: string, onClick: (event: MouseEvent) => void): void {
  const template = document.createElement("template");
  // The page's policy forbids style attributes in markup, but lets a script set them.
  template.innerHTML = markup.replaceAll(' style="', ' data-style="');
  const still = template.content.firstElementChild as HTMLElement;
  root.firstElementChild?.replaceWith(still);
  for (const element of still.querySelectorAll<HTMLElement>("[data-style]"))
    element.style.cssText = element.dataset["style"] ?? "";
  for (const link of still.querySelectorAll("a")) link.href = withAppearance(link.href);
  for (const list of still.querySelectorAll("[data-scrolled]")) list.scrollTop = list.scrollHeight;
  for (const prompt of still.querySelectorAll("input")) noteTyping(root, prompt);
  still.addEventListener("click", onClick);
}

/** As on the live page, the first key replaces the suggested command, and Enter empties the line. */
function noteTyping(root: HTMLElement, prompt: HTMLInputElement): void {
  const control = idOf(root, prompt);
  prompt.addEventListener("focus", () => prompt.value === prompt.defaultValue && prompt.select());
  prompt.addEventListener("input", () => noteAction(root, { does: "type", control, text: prompt.value }));
  prompt.addEventListener("keydown", ({ key, isComposing }) => {
    if (key !== "Enter" || isComposing) return;
    noteAction(root, { does: "enter", control });
    prompt.value = "";
  });
}
