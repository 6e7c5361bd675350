/** Requests files before the page's scripts ask for them. */

export function addLink(attributes: Partial<HTMLLinkElement>): HTMLLinkElement {
  return document.head.appendChild(Object.assign(document.createElement("link"), { crossOrigin: "", ...attributes }));
}

export const isSheet = (file: string): boolean => file.endsWith(".css");

export function preload(href: string): HTMLLinkElement {
  return addLink(isSheet(href) ? { rel: "preload", as: "style", href } : { rel: "modulepreload", href });
}

/**
 * The network would be idle while a page's scripts run, but an earlier request for its engine would delay them. So the
 * engine is requested when only one script is left.
 */
export function preloadLast(engine: readonly string[]): void {
  const SCRIPT = "link[rel=modulepreload]";
  let loaded = 0;
  const onLoad = ({ target }: Event): void => {
    if (!(target instanceof Element && target.matches(SCRIPT))) return;
    loaded += 1;
    if (loaded < document.querySelectorAll(SCRIPT).length - 1) return;
    document.removeEventListener("load", onLoad, true);
    for (const file of engine) preload(file);
  };
  document.addEventListener("load", onLoad, true);
}
