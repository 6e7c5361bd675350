/** The counter is not in etcd, so a stale or refused write opens its card over the lanes. */
import type { ReactNode } from "react";
import { LOCK_MESSAGES } from "../../lock/messages.ts";
import { centreOf, pathData } from "./geometry.ts";
import type { Incident } from "./incident.ts";
import css from "./incident.module.css";
import { PICTURE_MESSAGES } from "./messages.ts";
import { boxAt, incidentBox } from "./routes.ts";
import type { Scene } from "./scene.ts";
import { Arrowhead, Sheet } from "./sheet.tsx";
import { boxStyle, flag } from "./style.ts";

interface Props {
  readonly scene: Scene;
  readonly incident: Incident;
  /** The next thing worth trying, and the button that closes the card. */
  readonly children?: ReactNode;
}

export function IncidentCard({ scene: { layout, language, view, cards }, incident, children }: Props) {
  const { write, rows, value, verdict } = incident;
  const messages = PICTURE_MESSAGES[language.lang];
  const { file, counter } = LOCK_MESSAGES[language.lang];
  const title = view.lab?.resource?.counter ? counter.file : file;
  const box = incidentBox(layout);
  const { y, width } = box;
  const place = cards.findIndex(({ id }) => id === write.client);
  const writer = boxAt(layout.cards, place < 0 ? cards.length : place);
  const x = Math.min(centreOf(writer).x, width - 20);
  const arrow = [
    { x, y: writer.y + writer.height },
    { x, y: y - 3 },
  ];
  return (
    <div className={css["incident"]} data-fate={write.fate}>
      <Sheet room={layout}>
        <path d={pathData(arrow)} />
        {write.fate === "stale" ? (
          <Arrowhead path={arrow} at={y - 3 - writer.y - writer.height} />
        ) : (
          <path d={`M${x - 24} ${y - 5}h48`} data-wall="" />
        )}
      </Sheet>
      <section
        className={css["card"]}
        style={boxStyle(box)}
        aria-label={title}
        data-wide={flag(width >= 560)}
        data-incident={write.fate}
      >
        <header>
          <h3>{title}</h3> <b>{value}</b> <p>{verdict}</p>
        </header>
        <ol>
          {rows.map(({ event, who, what, token, fate, fateText }) => (
            <li key={event} data-fate={fate}>
              <b>{who}</b> <span>{what}</span> <small>{token !== null && messages.token(token)}</small>{" "}
              {fate && <em>{fateText}</em>}
            </li>
          ))}
        </ol>
        {children}
      </section>
    </div>
  );
}
