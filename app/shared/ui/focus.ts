/** A ref that moves the focus into a view that the user has just opened. A view that a link opens does not take it. */
export function focusOnMount(element: HTMLElement | null): void {
  if (navigator.userActivation.isActive) element?.focus({ preventScroll: true });
}
