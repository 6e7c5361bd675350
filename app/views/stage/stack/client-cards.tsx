/** The whole stack's clients. Cards keep their places. In the compact layout, each also has its client's key and lease. */
import type { ReactNode } from "react";
import { clientName, type Micros, type ProcessId } from "../../../../engine/index.ts";
import { useLang, useMessages } from "../../../i18n/store.ts";
import { ClientCard } from "../lock/client-card.tsx";
import { Tiles } from "../lock/tiles.tsx";
import css from "./cards.module.css";
import { type ClientModel, isKeyOf, withCards } from "./client-model.ts";
import { Follow, type Following } from "./follow.tsx";
import { LeaseLine } from "./key-cards.tsx";
import { type KeyModel, levelOf } from "./key-model.ts";
import { STACK_MESSAGES } from "./messages.ts";

interface Props {
  readonly clients: readonly ClientModel[];
  readonly keys: readonly KeyModel[];
  readonly at: Micros;
  /** The number of cards that fit. */
  readonly room: number;
  /** `wide` leaves the keys to the store. `rows` is the compact layout of a phone. */
  readonly layout: "wide" | "compact" | "rows";
  readonly following?: Following | undefined;
  readonly buttonsOf?: (id: ProcessId) => ReactNode;
}

export function ClientCards({ clients, keys, at, room, layout, following, buttonsOf }: Props) {
  const lang = useLang();
  const messages = STACK_MESSAGES[lang];
  const shown = withCards(clients, room, following?.marks.client);
  const unowned = layout === "wide" ? [] : keys.filter((key) => !clients.some(({ id }) => isKeyOf(id, key)));
  const values = unowned.map(
    ({ name, value, rank, revision }) => `${name}: ${value ?? rank} (${messages.revision(revision)})`,
  );
  return (
    <div className={css["clients"]} data-layout={layout} style={{ "--columns": room }}>
      {shown.map(({ id, label, card, where, isFaulty, isTruthNews, doing, highlighted }) => {
        const name = clientName(id);
        const own = keys.filter((key) => isKeyOf(id, key));
        const held = own.find(({ holds }) => holds);
        return (
          <ClientCard
            key={id}
            {...{ label, highlighted }}
            card={layout === "wide" || isTruthNews ? card : { ...card, text: [card.text[0], ""] }}
            className={css["client"]}
            level={{ style: { "--level": held ? levelOf(held.lease, at).toFixed(2) : 0 } }}
            isMarked={following?.marks.client.has(id)}
            badge={
              <Follow kind="client" {...{ id, name, following }}>
                {name}
              </Follow>
            }
            position={<p className={css["where"]}>{isFaulty ? <b>{where}</b> : <span>{where}</span>}</p>}
          >
            {layout !== "wide" && <OwnKeys keys={own} at={at} />}
            <p className={css["doing"]} title={doing}>
              {doing}
            </p>
            <div className={css["buttons"]} data-control="">
              {buttonsOf?.(id)}
            </div>
          </ClientCard>
        );
      })}
      {shown.length < clients.length && (
        <Tiles
          tiles={clients.flatMap((client) => (shown.includes(client) ? [] : client.tile))}
          label={messages.clients}
          className={css["tiles"]}
          {...(following && { onSelect: (id: ProcessId) => following.toggle("client", id) })}
        />
      )}
      {values.length > 0 && (
        <p className={css["values"]} title={values.join(" · ")}>
          {values.join(" · ")}
        </p>
      )}
    </div>
  );
}

/** A client that has restarted may have two keys. The older one is the one that others wait for. */
function OwnKeys({ keys: [key, ...others], at }: { readonly keys: readonly KeyModel[]; readonly at: Micros }) {
  const messages = useMessages(STACK_MESSAGES);
  if (key === undefined) return <div className={css["own"]}>{messages.noKey}</div>;
  return (
    <div
      className={css["own"]}
      data-holds={key.holds ? "" : undefined}
      data-expired={levelOf(key.lease, at) === 0 ? "" : undefined}
      title={key.id}
    >
      <p>
        <span>{messages.revision(key.revision)}</span>{" "}
        <b className={css["rank"]}>
          {[key.holds ? messages.holder : key.rank, ...others.map(({ rank }) => rank)].filter(Boolean).join(", ")}
        </b>
      </p>
      <LeaseLine lease={key.lease} at={at} isShort>
        <span>{messages.lease}</span>
      </LeaseLine>
    </div>
  );
}
