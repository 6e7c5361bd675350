import type { ReactNode } from "react";
import css from "./ways-out.module.css";

/** One problem, with the buttons that fix it. */
export function RecoveryRow({ says: label, children }: { readonly says: string; readonly children?: ReactNode }) {
  return (
    <div className={css["way"]}>
      <p>{label}</p>
      {children}
    </div>
  );
}
