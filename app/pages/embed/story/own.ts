/** Records a link, a file or a case as a story with scenes. Loaded on demand, because it needs the engine. */
import { replaysExactly } from "../../../../engine/index.ts";
import { bundleOfRun } from "../../../playback/own-story.ts";
import type { Compute } from "../../../playback/playback.ts";
import { decodeLink, encodeLink, type LinkResult } from "../../../shared/link/link.ts";
import { readFragment } from "../../../shared/link/fragment.ts";
import { decodeFile } from "../../../shared/link/run-file.ts";
import { loadViewsFor } from "../../../views/story/lazy-views.ts";
import { waitForQuiet } from "../engine-slot.ts";
import { engine } from "../engine.ts";
import type { StorySubject } from "./content.tsx";

/** The reader has not asked for this engine, so it waits for those of the page's other embeds. */
async function withEngine<T>(record: (compute: Compute) => Promise<T>): Promise<T> {
  await waitForQuiet();
  try {
    return await record((task) => task(engine.coordinator));
  } finally {
    await engine.sleep();
  }
}

/** @param source text that contains a link, or a file */
export async function recordOwnStory(source: string | Blob, isSelfHosted: boolean): Promise<LinkResult<StorySubject>> {
  const run = typeof source === "string" ? decodeLink(source) : await decodeFile(source);
  if (!run.ok) return run;
  const bundle = await withEngine((compute) => bundleOfRun(run.value, compute));
  if (!bundle.ok) return bundle;
  await loadViewsFor(bundle.value.story);
  // A file may be too large for a link, and a new link would claim this engine's version.
  const encoded = typeof source !== "string" && replaysExactly(run.value.version) ? await encodeLink(run.value) : null;
  const link =
    typeof source === "string" ? readFragment(source)?.link : encoded?.ok === true ? encoded.value : undefined;
  return { ok: true, value: { bundle: { ...bundle.value, isSelfHosted }, page: link === undefined ? null : { link } } };
}

/** @returns null if there is no such case */
export async function recordCase(id: string): Promise<StorySubject | null> {
  const { bundleOfCase } = await import("../../../views/case-story.ts");
  const bundle = await withEngine((compute) => bundleOfCase(id, compute));
  return bundle && { bundle, page: { story: id } };
}
