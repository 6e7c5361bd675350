/** The card around the drawing of a lock or a store. */
import type { ReactNode } from "react";
import css from "./sandbox.module.css";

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
