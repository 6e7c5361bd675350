/** Loads the file that `lockstep open` serves. It is a module, because the page's policy allows scripts but no `fetch`. */
import { fromFirstFault } from "../../../engine/api/annotate.ts";
import type { LinkResult, SharedRun } from "../../shared/link/link.ts";
import { decodeFile } from "../../shared/link/run-file.ts";

export const servedToken = (): string | undefined => /^#story-file=([0-9a-f]+)$/.exec(location.hash)?.[1];

/** @returns null if the URL is from an earlier `lockstep open` */
export async function servedRun(): Promise<LinkResult<SharedRun> | null> {
  const url = new URL(`run-${servedToken()}.js`, location.href).href;
  const served = (await import(/* @vite-ignore */ url).catch(() => null)) as { readonly default: string } | null;
  if (served === null) return null;
  const run = await decodeFile(new Blob([served.default]));
  return run.ok ? { ok: true, value: { ...run.value, story: fromFirstFault(run.value) } } : run;
}
