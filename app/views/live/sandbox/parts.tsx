/** The building blocks of a sandbox page. */
import type { ReactNode } from "react";
import css from "./sandbox.module.css";

/** Says what is true now. It starts the left column. */
export function Headline({ title, children }: { readonly title: ReactNode; readonly children?: ReactNode }) {
  return (
    <div className={css["headline"]}>
      <h2>{title}</h2>
      {children === undefined ? null : <p>{children}</p>}
    </div>
  );
}

interface CardProps {
  readonly title: string;
  /** The id by which links and `ShowPanel` name this card. */
  readonly panel: string;
  readonly subtitle?: ReactNode;
  /** Controls at the end of the header. */
  readonly actions?: ReactNode;
  readonly children: ReactNode;
}

export function Card({ title, panel, subtitle, actions, children }: CardProps) {
  return (
    <section className={css["card"]} aria-label={title} data-panel={panel} tabIndex={-1}>
      <header>
        <h3>{title}</h3>
        {subtitle}
        <div className={css["actions"]}>{actions}</div>
      </header>
      {children}
    </section>
  );
}
