/** The container for menus and popovers, which keeps them inside an ARIA landmark. */
export function portalContainer(): HTMLElement {
  return document.querySelector("main") ?? document.body;
}
