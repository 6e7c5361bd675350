/** Undefined until `loadControlViews` has finished. */
export let controlViews: typeof import("./index.ts") | undefined;

export async function loadControlViews(): Promise<void> {
  controlViews = await import("./index.ts");
}
