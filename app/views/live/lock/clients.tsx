/** The sandbox's clients: the shared card with a position, one fault button and a menu, and the tiles of a crowd. */
import { type Account, clientName, isIsolated, type LabView, type ProcessId } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { useLevel } from "../../../playback/live/use-level.ts";
import { useRunState, useView } from "../../../playback/live/use.ts";
import { Icon } from "../../../shared/ui/icon.tsx";
import { areLeasesStopped } from "../../../shared/view/facts.ts";
import { useAfterStart } from "../after-start.tsx";
import { useSelectedClient } from "../debugger/selection.ts";
import { useSession } from "../debugger/session-state.ts";
import { ClientCard } from "../../stage/lock/client-card.tsx";
import { tileStateOf } from "../../stage/lock/tile-state.ts";
import { Tiles } from "../../stage/lock/tiles.tsx";
import { Glyph } from "../../picture/paint/glyph.tsx";
import { STORY_MESSAGES } from "../../stage/words/messages.ts";
import { cardModel, type ClientRow, hasLock, statusText } from "../../stage/lock/card-model.ts";
import { FaultButton, MenuButton } from "./client-buttons.tsx";
import { clientFault } from "./client-fault.ts";
import css from "./clients.module.css";
import { LOCK_MESSAGES } from "../../stage/lock/messages.ts";
import { Lease } from "./queue.tsx";

const loadPositions = () => import("../debugger/client-position.tsx");

interface CardProps {
  readonly lab: LabView;
  readonly account: Account;
  readonly row: ClientRow;
  readonly terms: { readonly shortOrder: string; readonly lease: string };
  /** False if the client also has a tile, which then carries its status for screen readers. */
  readonly isNamed: boolean;
  /** On a phone, the card's letter opens the menu. */
  readonly isStacked: boolean;
}

export function Client({ lab, account, row, terms, isNamed, isStacked }: CardProps) {
  const language = useLanguage();
  const messages = useMessages(LOCK_MESSAGES);
  const { id, liveness } = row.client;
  const name = clientName(id);
  const isTimed = !useView(areLeasesStopped);
  const level = useLevel<HTMLDivElement>(row.holds && isTimed ? row.place : null);
  const listed = useAfterStart(loadPositions);
  const session = useSession();
  const hit = useRunState((state) => state.breakpointHit);
  // During playback a running client passes its comparisons too quickly to show them.
  const isMoving = useRunState((state) => state.playing) && liveness === "running";
  const question = isMoving || listed === undefined ? null : listed.openQuestion(row.client, session, hit);
  const card = cardModel(language, lab, account, row, question);
  const isPartitioned = useView(({ memberIds, cuts }) => isIsolated(id, memberIds, cuts));
  const latest = clientFault(account, id, language);
  const isRecent = useView((view) => latest !== null && view.at < latest.until);
  const trouble = isPartitioned ? messages.partitioned : isRecent && liveness === "running" ? latest?.label : undefined;
  const opener = (
    <MenuButton row={row} isNamed={isNamed}>
      {isStacked ? name : <Icon name="down" size={12} />}
    </MenuButton>
  );
  const fault = trouble ?? (liveness === "paused" ? messages.paused : null);
  // A narrow card has no room for the label, so the sentence follows the answer while the fault is recent.
  const truth = [card.text[1], (isRecent || card.text[1] === "") && latest?.sentence]
    .filter(Boolean)
    .join(messages.space);
  const position = (
    <p className={css["position"]}>
      {hasLock(lab) && card.isTrue !== undefined && <Glyph name="lock" />}
      <span data-fault={fault === null ? undefined : ""}>
        {trouble ? <b>{trouble}</b> : listed && <listed.ClientPosition id={id} />}
      </span>
    </p>
  );
  const order = row.place?.order ?? null;
  return (
    <ClientCard
      position={position}
      card={{ ...card, text: [card.text[0], truth] }}
      badge={isStacked ? opener : name}
      label={STORY_MESSAGES[language.lang].program(name)}
      className={css["card"]}
      level={{ ref: level }}
    >
      <div className={css["entry"]}>
        {row.place === null ? null : <Lease label={terms.lease} place={row.place} isShort />}
        {fault === null ? order !== null && `${terms.shortOrder} ${order}` : <b>{fault}</b>}
      </div>
      <div className={css["faults"]}>
        <FaultButton client={row.client} />
        {isStacked ? null : opener}
      </div>
    </ClientCard>
  );
}

interface CrowdProps {
  readonly rows: readonly ClientRow[];
  readonly selected: ClientRow | undefined;
}

/** Choosing a tile shows that client's card. */
export function Crowd({ rows, selected }: CrowdProps) {
  const language = useLanguage();
  const { clients } = useMessages(LOCK_MESSAGES);
  const tiles = rows.map((row) => ({
    id: row.client.id,
    state: tileStateOf(row.client),
    description: statusText(language, row),
  }));
  return (
    <Tiles
      tiles={tiles}
      label={clients}
      className={css["tiles"]}
      selected={selected?.client.id}
      onSelect={selectClient}
    />
  );
}

const selectClient = (id: ProcessId): void => useSelectedClient.setState(id, true);
