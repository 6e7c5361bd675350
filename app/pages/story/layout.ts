/** The first story comes laid out, so the code that checks claims and places scenes is not among the first scripts. */
import { present } from "../../../engine/index.ts";
import type { StoryBundle } from "../../playback/playback.ts";
import type { LayOut } from "../../playback/replay/controls.ts";

let layOut: LayOut | undefined;

export async function loadLayout(): Promise<void> {
  layOut = (await import("./layout-code.ts")).layOut;
}

/** `loadLayout` must have finished before the result is given a replay other than the bundle's. */
export async function layoutFor({ replay: shipped, chapters }: StoryBundle): Promise<LayOut> {
  if (chapters === undefined) await loadLayout();
  return (script, index, replay) => {
    const built = replay === shipped ? chapters?.findLast(({ first }) => first <= index) : undefined;
    return present(layOut?.(script, index, replay) ?? built, "the chapter's layout");
  };
}
