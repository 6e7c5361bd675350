/** The lock sandbox's subject, from top to bottom: the servers' state, the clients, and the resource that they write. */
import { Fragment } from "react";
import { type Account, clientName, type LabView, serversLabel } from "../../../../engine/index.ts";
import { backingSystemOf, type LabConfig } from "../../../../engine/api/lock-labs.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { useRunState } from "../../../playback/live/use.ts";
import { rowsOf } from "../../../shared/view/lock-facts.ts";
import { useThrottledView } from "../../../playback/live/use-throttled.ts";
import { accountFor } from "../../../shared/view/facts.ts";
import { useSize } from "../../../shared/ui/use-size.ts";
import { usePalette } from "../../../shared/ui/palette.ts";
import { useSelectedClient } from "../debugger/selection.ts";
import { MiniCluster } from "../sandbox/mini-cluster.tsx";
import { Card } from "../sandbox/parts.tsx";
import { type ClientRow, clientRows, hasLock } from "../../stage/lock/card-model.ts";
import { Client, Crowd } from "./clients.tsx";
import { LOCK_MESSAGES } from "../../stage/lock/messages.ts";
import { lostHoldOf, Queue, ServerState } from "./queue.tsx";
import { NextStep, type Offers } from "./next-step.tsx";
import { Resource } from "./resource.tsx";
import css from "./stage.module.css";

/** In pixels at a 16 px root font: the narrowest column, and the width below which the clients are stacked. */
const COLUMN = 205;
const STACKED_BELOW = 430;
const COLUMNS_MAX = 4;

export function LockStage(offers: Offers) {
  const view = useThrottledView();
  const { lab } = view;
  const config = useRunState(({ spec }) => spec.config.lab);
  const [measure, size] = useSize();
  const { scale } = usePalette();
  const width = (size?.width ?? 0) / scale;
  return (
    <div ref={measure} className={css["stage"]} data-stacked={width < STACKED_BELOW ? "" : undefined}>
      {lab === null || config === undefined || size === null ? null : (
        <Layers
          lab={lab}
          account={accountFor(view)}
          config={config}
          offers={offers}
          isStacked={width < STACKED_BELOW}
          room={width < STACKED_BELOW ? 3 : Math.min(COLUMNS_MAX, Math.max(3, Math.floor(width / COLUMN)))}
        />
      )}
    </div>
  );
}

interface LayersProps {
  readonly lab: LabView;
  readonly account: Account;
  readonly config: LabConfig;
  readonly offers: Offers;
  /** How many entries or cards fit side by side. */
  readonly room: number;
  /** Each client and its entry are one row of the queue. */
  readonly isStacked: boolean;
}

function Layers({ lab, account, config, offers, room, isStacked }: LayersProps) {
  const { find } = useLanguage();
  const messages = useMessages(LOCK_MESSAGES);
  const selected = useSelectedClient();
  const system = backingSystemOf(config.system);
  const rows = rowsOf(lab);
  // A stale holder's entry is gone, but it explains the failure, so it stays on show until its client notices.
  const entries = rows.filter(({ place, client }) => place !== null || (!isStacked && lostHoldOf(lab, client)));
  const clients = clientRows(lab);
  const isCrowd = clients.length > room;
  const columns = Math.min(room, Math.max(clients.length, entries.length, 2));
  // Above a crowd's tiles, a phone has room only for the holder's entry.
  const isBrief = isStacked && isCrowd;
  const shown = entries.slice(0, isBrief ? 1 : entries.length > columns ? columns - 1 : columns);
  const focus =
    clients.find(({ client }) => client.id === selected) ?? clients.find(({ client }) => client.believes) ?? clients[0];
  const cards = isCrowd ? clients.filter((row) => row === focus) : clients;
  const wires = shown.flatMap((entry, from): Wire[] => {
    const to = cards.findIndex(({ client }) => client.id === entry.client?.id);
    return to < 0 || entry.place === null ? [] : [{ from, to, isSolid: entry.holds }];
  });
  const writers = cards.map(({ client }, i): Wire => ({ from: i, to: i, isSolid: client.believes }));
  const resource = hasLock(lab) || lab.resource?.writes.length ? lab.resource : null;
  const ordered = isStacked ? cards.toSorted((a, b) => rows.indexOf(a) - rows.indexOf(b)) : cards;
  const clientList = (
    <div className={css["clients"]} style={{ "--columns": columns }} role="group" aria-label={messages.clients}>
      {ordered.map((row, i) => (
        <Fragment key={row.client.id}>
          {isStacked && i > 0 ? <Watch row={row} above={ordered[i - 1]} /> : null}
          <Client
            lab={lab}
            account={account}
            row={row}
            terms={messages.systems[system]}
            isNamed={!isCrowd}
            isStacked={isStacked}
          />
        </Fragment>
      ))}
      {isCrowd ? <Crowd rows={clients} selected={focus} /> : null}
    </div>
  );
  return (
    <>
      <Card
        title={system === "etcd" && !hasLock(lab) ? messages.keys : messages.systems[system].title}
        panel="lock"
        subtitle={
          <span className={css["subtitle"]}>
            {[find(`lock.ordered.${lab.lab}`), serversLabel(config)].filter(Boolean).join(" · ")}
          </span>
        }
        actions={<MiniCluster />}
      >
        <Queue
          {...{ lab, system, shown, columns }}
          carded={cards}
          hidden={isBrief ? 0 : entries.length - shown.length}
        />
        {isStacked ? clientList : null}
        <ServerState lab={lab} />
      </Card>
      <Wires wires={wires} columns={columns} />
      {isStacked ? null : clientList}
      {resource && <Wires wires={writers} columns={columns} />}
      {resource && <Resource resource={resource} isOwn={config.source !== undefined} />}
      {config.source ? null : <NextStep {...{ lab, config, resource }} {...offers} />}
    </>
  );
}

/** The gap between two rows, with an arrow if the lower one watches the upper one. */
function Watch({ row, above }: { readonly row: ClientRow; readonly above: ClientRow | undefined }) {
  const messages = useMessages(LOCK_MESSAGES);
  const isWatching = above !== undefined && row.watches === above.client.id;
  return (
    <p className={css["watch"]}>
      {isWatching ? messages.watches(clientName(row.client.id), clientName(above.client.id)) : null}
    </p>
  );
}

/** Connects a column of one layer to a column of the next. */
interface Wire {
  readonly from: number;
  readonly to: number;
  readonly isSolid: boolean;
}

function Wires({ wires, columns }: { readonly wires: readonly Wire[]; readonly columns: number }) {
  return (
    <svg className={css["wires"]} viewBox={`0 0 ${columns} 1`} preserveAspectRatio="none" aria-hidden>
      {wires.map(({ from, to, isSolid }) => (
        <path
          key={`${from} ${to}`}
          data-solid={isSolid ? "" : undefined}
          d={`M${from + 0.5} 0C${from + 0.5} 0.6 ${to + 0.5} 0.4 ${to + 0.5} 1`}
        />
      ))}
    </svg>
  );
}
