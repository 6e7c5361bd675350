/** The card at the end of a row. It names a lease's or a watch's client, and opens a menu of actions. */
import type { ComponentProps, ReactNode } from "react";
import type { EtcdView, ProcessId } from "../../../engine/index.ts";
import { useMessages } from "../../i18n/store.ts";
import type { Mirror } from "../../playback/store/mirror.ts";
import { clientLabel } from "../panels/etcd/client-label.ts";
import css from "./cards.module.css";
import { faultOf } from "./clients.ts";
import { STORE_MESSAGES } from "./messages.ts";

export interface MenuTarget {
  readonly client: ProcessId | null;
  /** Null on a watch's card. */
  readonly lease: string | null;
  readonly name: string;
  readonly card: HTMLElement;
  readonly byKey: boolean;
}

export interface CardContext {
  readonly view: Mirror;
  readonly etcd: EtcdView;
  readonly onMenu: (target: MenuTarget) => void;
}

interface Props
  extends CardContext,
    Pick<MenuTarget, "client" | "lease">,
    Pick<ComponentProps<"button">, "style" | "title"> {
  readonly state: string;
  /** Shown beside the name, unless the client has a fault. */
  readonly aside: string;
  readonly children: ReactNode;
}

export function ClientCard({ view, etcd, onMenu, client, lease, state, aside, children, ...rest }: Props) {
  const messages = useMessages(STORE_MESSAGES);
  const name = client === null ? messages.unknownClient : clientLabel(etcd, client);
  const fault = faultOf(view, client);
  return (
    <button
      {...rest}
      type="button"
      className={css["card"]}
      data-state={state}
      aria-haspopup="menu"
      onClick={({ currentTarget: card, detail }) => onMenu({ client, lease, name, card, byKey: detail === 0 })}
    >
      <span className={css["title"]}>
        <b>{name}</b> {fault === null ? <small>{aside}</small> : <em>{messages.fault[fault]}</em>}
      </span>{" "}
      {children}
    </button>
  );
}
