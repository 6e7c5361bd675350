/** The lock sandbox's subject, from top to bottom: the servers' state, the clients, and the resource that they write. */
import { Fragment } from "react";
import { type Account, clientName, type LabView, serversLabel } from "../../../../engine/index.ts";
import { backingSystemOf, type LabConfig } from "../../../../engine/api/lock-labs.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { useRunState } from "../../../playback/live/use.ts";
import { useThrottledView } from "../../../playback/live/use-throttled.ts";
import { accountFor } from "../../../shared/view/facts.ts";
import { useSize } from "../../../shared/ui/use-size.ts";
import { usePalette } from "../../../shared/ui/palette.ts";
import { useSelectedClient } from "../debugger/selection.ts";
import { MiniCluster } from "../sandbox/mini-cluster.tsx";
import { Card } from "../sandbox/parts.tsx";
import { type ClientRow, hasLock } from "../../stage/lock/card-model.ts";
import { type Arrangement, sideBySide, stacked } from "./arrangement.ts";
import { Client, Crowd } from "./clients.tsx";
import { LOCK_MESSAGES } from "../../stage/lock/messages.ts";
import { Queue, ServerState } from "./queue.tsx";
import { NextStep, type Offers } from "./next-step.tsx";
import { Resource } from "./resource.tsx";
import css from "./stage.module.css";

/** In pixels at a 16 px root font. */
const STACKED_BELOW = 430;

export function LockStage(offers: Offers) {
  const view = useThrottledView();
  const { lab } = view;
  const config = useRunState(({ spec }) => spec.config.lab);
  const [measure, size] = useSize();
  const { scale } = usePalette();
  const selected = useSelectedClient();
  const width = (size?.width ?? 0) / scale;
  return (
    <div ref={measure} className={css["stage"]} data-stacked={width < STACKED_BELOW ? "" : undefined}>
      {lab === null || config === undefined || size === null ? null : (
        <Layers
          lab={lab}
          account={accountFor(view)}
          config={config}
          offers={offers}
          arrangement={width < STACKED_BELOW ? stacked(lab, selected) : sideBySide(lab, selected, width)}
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
  readonly arrangement: Arrangement;
}

function Layers({ lab, account, config, offers, arrangement }: LayersProps) {
  const { find } = useLanguage();
  const messages = useMessages(LOCK_MESSAGES);
  const system = backingSystemOf(config.system);
  const { isStacked, columns, entries: shown, hidden, cards, crowd } = arrangement;
  const wires = shown.flatMap((entry, from): Wire[] => {
    const to = cards.findIndex(({ client }) => client.id === entry.client?.id);
    return to < 0 || entry.place === null ? [] : [{ from, to, isSolid: entry.holds }];
  });
  const writers = cards.map(({ client }, i): Wire => ({ from: i, to: i, isSolid: client.believes }));
  const resource = hasLock(lab) || lab.resource?.writes.length ? lab.resource : null;
  const clientList = (
    <div className={css["clients"]} style={{ "--columns": columns }} role="group" aria-label={messages.clients}>
      {cards.map((row, i) => (
        <Fragment key={row.client.id}>
          {isStacked && i > 0 ? <Watch row={row} above={cards[i - 1]} /> : null}
          <Client
            lab={lab}
            account={account}
            row={row}
            terms={messages.systems[system]}
            isNamed={crowd === null}
            isStacked={isStacked}
          />
        </Fragment>
      ))}
      {crowd && <Crowd rows={crowd} selected={cards[0]} />}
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
        <Queue {...{ lab, system, shown, columns, hidden }} carded={cards} />
        {isStacked ? clientList : null}
        <ServerState lab={lab} />
      </Card>
      <Wires wires={wires} columns={columns} />
      {isStacked ? null : clientList}
      {resource && <Wires wires={writers} columns={columns} />}
      {resource && <Resource {...{ lab, resource }} isOwn={config.source !== undefined} />}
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
