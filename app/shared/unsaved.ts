/** Asks before the user leaves a page that holds work which the browser's storage does not. */
const unsaved = new Set<unknown>();

const ask = (event: BeforeUnloadEvent): void => event.preventDefault();

/** @param work identifies the work, such as its store or a name */
export function setUnsaved(work: unknown, isUnsaved: boolean): void {
  if (isUnsaved === unsaved.has(work)) return;
  if (isUnsaved) unsaved.add(work);
  else unsaved.delete(work);
  // A page that has this listener is not kept for Back in some browsers.
  if (unsaved.size > 0) addEventListener("beforeunload", ask);
  else removeEventListener("beforeunload", ask);
}
