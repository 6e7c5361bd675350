/** Turns the live page's document into the markup of its still. */
import { ORIGIN } from "./browser.ts";

export const LEADER = "[data-member][data-look=leader]";
const CRASHES_LEADER = `${LEADER}, [data-fault][data-look=solid]`;

/** A screen reader hears the headline after a click, and then that the simulation is starting. */
const NEWS = "[data-headline], [data-control] section [role=status]";

/** Nothing opens a still's menus, and its markup is downloaded before anything else. */
const UNSEEN = "details > div, select, label.sr-only";
const UNNEEDED = /^(?:id|title|aria-(?:description|haspopup|keyshortcuts|live|posinset|setsize))$/;
/** React sets a style that is undefined to "", and linkedom writes that out. */
const EMPTY_DECLARATION = /(?<=[;"])[a-z-]+:(?:;|(?="))/g;

/** @param styled the attributes that the page's styles select by */
export function stillMarkup(page: Element, styled: ReadonlySet<string>) {
  const still = page.cloneNode(true) as Element;
  const set = (selector: string, attributes: Record<string, string>): void => {
    for (const element of still.querySelectorAll(selector))
      for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  };
  still.classList.add("still");
  for (const element of still.querySelectorAll(UNSEEN)) element.remove();
  set(CRASHES_LEADER, { "data-crashes": "" });
  set(NEWS, { "data-news": "" });
  // The keyboard and a screen reader get the links and the faults. The rest has little to offer until the page is live.
  set("[data-picture]", { "aria-hidden": "true" });
  set("button:not([data-fault]), summary, input, [tabindex]", { "aria-hidden": "true", tabindex: "-1" });
  // Only a button's name is still needed there, to find it on the live page.
  for (const element of still.querySelectorAll("[data-picture] :not(button)")) element.removeAttribute("aria-label");
  for (const link of still.querySelectorAll("a")) {
    // The reader's URL decides whether links name a language.
    const url = new URL(link.getAttribute("href") ?? "", ORIGIN);
    url.searchParams.delete("lang");
    link.setAttribute("href", `.${url.pathname}${url.search.replace(/=$/, "")}`);
  }
  // Only the live page has the attributes by which scripts and tests find its parts.
  const isUsed = (name: string) => /^data-(?:crashes|news|scrolled)$/.test(name) || styled.has(name);
  for (const element of still.querySelectorAll("*"))
    for (const name of element.getAttributeNames())
      if (UNNEEDED.test(name) || (name.startsWith("data-") && !isUsed(name))) element.removeAttribute(name);
  return still.outerHTML.replaceAll(EMPTY_DECLARATION, "");
}
