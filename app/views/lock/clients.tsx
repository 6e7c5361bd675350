/** The lock's clients. A card's outline shows that its client claims the lock, and its fill the lease that it has. */
import { Suspense, useState } from "react";
import { clientName, type Command, isDown, type LabView, linkKey } from "../../../engine/index.ts";
import { useMessages } from "../../i18n/store.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import { useLevel } from "../../playback/live/use-level.ts";
import { usePlayer, useView } from "../../playback/live/use.ts";
import { Button } from "../../shared/ui/button.tsx";
import { lazyPanel } from "../boundary/lazy-panel.tsx";
import { linksOf } from "../cluster/gesture.ts";
import { ClientPosition } from "../debugger/client-position.tsx";
import { useSelectedClient } from "../debugger/selection.ts";
import { cardText, type ClientRow, statusText } from "./card-text.ts";
import css from "./clients.module.css";
import { LOCK_MESSAGES } from "./messages.ts";
import { Lease } from "./queue.tsx";

const ProcessMenu = lazyPanel(() => import("../cluster/process-menu.tsx"));

interface CardProps {
  readonly lab: LabView;
  readonly row: ClientRow;
  readonly terms: { readonly order: string; readonly lease: string };
  /** False if the client also has a tile, which then carries its status for screen readers. */
  readonly isNamed: boolean;
}

export function ClientCard({ lab, row, terms, isNamed }: CardProps) {
  const language = useLanguage();
  const messages = useMessages(LOCK_MESSAGES);
  const player = usePlayer();
  const { id, liveness } = row.client;
  const name = clientName(id);
  const level = useLevel<HTMLDivElement>(row.holds === true ? row.place : null);
  const [menuAt, setMenuAt] = useState<{ readonly x: number; readonly y: number; readonly byKey: boolean } | null>(
    null,
  );
  const links = linksOf(
    id,
    useView((view) => view.memberIds),
  );
  const cuts = useView((view) => view.cuts);
  const cut = links.filter((link) => cuts.has(linkKey(link)));
  const { belief, truth, isTrue } = cardText(language, lab, row);
  const action = (label: string, command: Command) => (
    <Button aria-label={`${label} ${name}`} onClick={() => void player.dispatch(command)}>
      {label}
    </Button>
  );
  const paused = liveness === "paused" ? "resume" : "pause";
  return (
    <div ref={level} className={css["card"]} data-belief={isTrue} data-down={isDown(liveness) ? "" : undefined}>
      <button
        type="button"
        className={css["name"]}
        data-client={id}
        aria-label={
          isNamed ? `${name}: ${statusText(language, row)}` : language.text("member.menu.label", { id: name })
        }
        aria-haspopup="menu"
        onClick={({ currentTarget, detail }) => {
          const { x, bottom } = currentTarget.getBoundingClientRect();
          useSelectedClient.setState(id, true);
          setMenuAt({ x, y: bottom, byKey: detail === 0 });
        }}
      >
        {name}
      </button>
      <p className={css["position"]}>
        {cut.length === links.length ? <b>{messages.partitioned} · </b> : null}
        <ClientPosition id={id} />
      </p>
      <p className={css["belief"]}>{belief}</p>
      <p className={css["truth"]} title={truth}>
        {truth}
      </p>
      {row.place === null ? null : (
        <div className={css["entry"]}>
          <span>{row.place.order === null ? null : `${terms.order} ${row.place.order}`}</span>
          <Lease label={terms.lease} place={row.place} />
        </div>
      )}
      <div className={css["faults"]}>
        {isDown(liveness) ? (
          action(language.text("lab.restart"), { type: "restart", process: id })
        ) : (
          <>
            {action(language.text(`lab.${paused}`), { type: paused, process: id })}
            {action(language.text("lab.crash"), { type: "crash", process: id })}
          </>
        )}
        {cut.length > 0
          ? action(messages.heal, { type: "mend", links: cut })
          : action(messages.partition, { type: "cut", links })}
      </div>
      <Suspense>
        {menuAt && <ProcessMenu id={id} {...menuAt} onClose={() => setMenuAt(null)} onWrite={null} />}
      </Suspense>
    </div>
  );
}

/** A crowd of clients as small tiles. Choosing one shows its card. */
export function ClientTiles({
  rows,
  selected,
}: {
  readonly rows: readonly ClientRow[];
  readonly selected: ClientRow | undefined;
}) {
  const language = useLanguage();
  return (
    <div className={css["tiles"]}>
      {rows.map((row) => (
        <button
          key={row.client.id}
          type="button"
          data-status={row.lockStatus}
          aria-label={`${clientName(row.client.id)}: ${statusText(language, row)}`}
          aria-pressed={row === selected}
          onClick={() => useSelectedClient.setState(row.client.id, true)}
        >
          {clientName(row.client.id)}
        </button>
      ))}
    </div>
  );
}
