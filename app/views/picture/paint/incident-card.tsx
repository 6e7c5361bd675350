/** The counter is not in etcd, so a stale or refused write opens its card over the logs. */
import type { ReactNode } from "react";
import { incidentFace } from "../faces/incident.ts";
import type { Incident } from "../scene/incident.ts";
import css from "./incident.module.css";
import { Marks } from "./paint.tsx";
import type { Scene } from "../scene.ts";
import { boxStyle, flag, pointStyle } from "./style.ts";

interface Props {
  readonly scene: Scene;
  readonly incident: Incident;
  /** The button for the next thing worth trying. */
  readonly offer?: ReactNode;
  /** The button that closes the card. */
  readonly children?: ReactNode;
}

export function IncidentCard({ scene, incident, offer, children }: Props) {
  const { box, title, fate, marks, header, rows, offerAt, isWide } = incidentFace(scene, incident, Boolean(offer));
  return (
    <div className={css["incident"]}>
      <Marks of={marks} />
      <section
        className={css["card"]}
        style={boxStyle(box)}
        aria-label={title}
        data-wide={flag(isWide)}
        data-incident={fate}
      >
        <header>
          <Marks of={header.marks} within={box} />
        </header>
        <ol>
          {rows.map((row) => (
            <li key={row.event} style={boxStyle(row.box, box)} data-fate={row.fate}>
              <Marks of={row.marks} within={row.box} />
            </li>
          ))}
        </ol>
        {offer && (
          <div className={css["offer"]} style={pointStyle({ x: offerAt.x - box.x, y: offerAt.y - box.y })}>
            {offer}
          </div>
        )}
        {children}
      </section>
    </div>
  );
}
