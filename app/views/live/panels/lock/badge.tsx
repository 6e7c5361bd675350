import { clientName, type ProcessId } from "../../../../../engine/index.ts";
import css from "./lock.module.css";

/** A client's lettered badge, as shown in the queue, in the code's margin and on the stage. */
export function Badge({ id, small = false }: { readonly id: ProcessId | null; readonly small?: boolean }) {
  return (
    <span className={css["badge"]} data-small={small ? "" : undefined} aria-hidden>
      {id === null ? "?" : clientName(id)}
    </span>
  );
}
