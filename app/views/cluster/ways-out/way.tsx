import type { ReactNode } from "react";
import css from "./ways-out.module.css";

/** What is wrong, and beside it what can be done. */
export function Way({ says, children }: { readonly says: string; readonly children?: ReactNode }) {
  return (
    <div className={css["way"]}>
      <p>{says}</p>
      {children}
    </div>
  );
}
