import { addedStyles, addStyle } from "../../shared/player/added-styles.ts";

/**
 * Gives a blank document this page's styles, including those that load later.
 *
 * @returns a promise that resolves when the present styles have loaded there
 */
export async function mirrorStyles(into: Document): Promise<void> {
  const copies = new Map<Element, Element>();
  const loads: Promise<unknown>[] = [];
  const update = (): void => {
    if (into.defaultView === null) return observer.disconnect();
    for (const sheet of document.querySelectorAll("style, link[rel=stylesheet]")) {
      const copy = copies.get(sheet) ?? appendCopy(sheet, into, loads);
      copies.set(sheet, copy);
      if (!(sheet instanceof HTMLStyleElement)) continue;
      const style = copy as HTMLStyleElement;
      for (const css of addedStyles(sheet).slice(addedStyles(style).length)) addStyle(style, css);
    }
  };
  const observer = new MutationObserver(update);
  observer.observe(document.head, { childList: true, subtree: true, attributeFilter: ["data-added"] });
  into.documentElement.lang = document.documentElement.lang;
  update();
  await Promise.all(loads);
}

function appendCopy(sheet: Element, into: Document, loads: Promise<unknown>[]): Element {
  const copy = sheet.cloneNode(true) as Element;
  if (sheet instanceof HTMLLinkElement)
    loads.push(new Promise((settle) => Object.assign(copy, { href: sheet.href, onload: settle, onerror: settle })));
  into.head.append(copy);
  return copy;
}
