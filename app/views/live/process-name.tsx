import type { ReactNode } from "react";
import { nameOf, type ProcessId } from "../../../engine/index.ts";
import { useView } from "../../playback/live/use.ts";

/** A process under the name that the picture gives it. A client's id means nothing to the user. */
export function ProcessName({ id }: { readonly id: ProcessId }): ReactNode {
  return useView((view) => nameOf(view, id));
}
