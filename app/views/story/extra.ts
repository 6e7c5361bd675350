/** Undefined until `loadExtraViews` has finished. */
export let extra: typeof import("./extra-views.ts") | undefined;

/** Unlike React's `lazy`, loading these in advance needs no placeholder frame. */
export async function loadExtraViews(): Promise<void> {
  extra = await import("./extra-views.ts");
}
