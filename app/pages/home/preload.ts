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
export function preloadAfter(scripts: readonly HTMLLinkElement[], engine: readonly string[]): void {
  let left = scripts.length;
  const onLoad = (): void => {
    left -= 1;
    if (left === 1) for (const file of engine) preload(file);
  };
  for (const script of scripts) script.addEventListener("load", onLoad);
}
