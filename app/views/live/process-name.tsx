import type { ReactNode } from "react";
import { namedList, type NameForm, nameOf, type Namer, type ProcessId } from "../../../engine/index.ts";
import { useView } from "../../playback/live/use.ts";
import { namer } from "../../shared/view/facts.ts";
import type { Mirror } from "../../shared/view/mirror.ts";

/** A process under the name that the picture gives it. A client's id means nothing to the user. */
export function ProcessName({ id, form }: { readonly id: ProcessId; readonly form?: NameForm }): ReactNode {
  return useView((view) => nameOf(view, id, form));
}

/** Names members. Unlike `namer`, it needs no view, so its component does not render again as the run moves. */
export function useMemberNamer(form: NameForm): Namer {
  const topology = useView((view) => view.topology);
  return (id) => nameOf({ etcd: null, topology }, id, form);
}

export const hasNames = ({ topology }: Mirror): boolean => Object.keys(topology.names).length > 0;

/** Ids stand side by side. Names need commas, because they may contain spaces. */
export function nameList(view: Mirror, ids: readonly ProcessId[], form: NameForm): string {
  return namedList(ids.join(" "), namer(view, form));
}
