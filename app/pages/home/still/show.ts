/** Puts a still on the page, and keeps the user's clicks until the live page replaces it. */
import { withAppearance } from "../../../shared/url/location.ts";
import { findControl, noteClick, readUsage } from "./controls.ts";

/** @param crashed the same page after the leader's crash, if the opening has that recorded */
export function showStill(root: HTMLElement, opening: string, crashed: string | undefined): void {
  // A screen reader announces a change only in an element that was there before.
  const news = Object.assign(document.createElement("p"), { className: "sr-only", role: "status" });
  root.replaceChildren(document.createElement("div"), news);
  const onClick = (event: MouseEvent): void => {
    const control = (event.target as Element).closest<HTMLElement>("button, summary");
    if (control === null) return;
    event.preventDefault();
    // The second half of a double click would hit whatever the first has brought up.
    if (event.detail > 1 || control.matches("[aria-disabled=true], [aria-busy=true]")) return;
    const isFirst = readUsage(root).clicked.length === 0;
    noteClick(root, control);
    if (isFirst && crashed !== undefined && "crashes" in control.dataset) draw(root, crashed, onClick);
    else control.setAttribute("aria-busy", "true");
    news.textContent = [...root.querySelectorAll("[data-news]")].map(({ textContent }) => textContent).join(" ");
  };
  draw(root, opening, onClick);
}

function draw(root: HTMLElement, markup: string, onClick: (event: MouseEvent) => void): void {
  const { focused } = readUsage(root);
  const template = document.createElement("template");
  // The page's policy forbids style attributes in markup, but lets a script set them.
  template.innerHTML = markup.replaceAll(' style="', ' data-style="');
  const still = template.content.firstElementChild as HTMLElement;
  root.firstElementChild?.replaceWith(still);
  for (const element of still.querySelectorAll<HTMLElement>("[data-style]"))
    element.style.cssText = element.dataset["style"] ?? "";
  for (const link of still.querySelectorAll("a")) link.href = withAppearance(link.href);
  for (const list of still.querySelectorAll("[data-scrolled]")) list.scrollTop = list.scrollHeight;
  still.addEventListener("click", onClick);
  if (focused !== undefined) findControl(root, focused)?.focus();
}
