/** The menu of a lease's or a watch's card: faults for its client, and console commands for its lease. */
import { use } from "react";
import { isDown, isIsolated, isTerminal, type ProcessId } from "../../../../engine/index.ts";
import { useLang, useMessages } from "../../../i18n/store.ts";
import { usePlayer } from "../../../playback/live/use.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { MenuAt, type MenuEntry } from "../../../shared/ui/menu.tsx";
import { HasDrawers, ShowPanel } from "../../../shared/ui/show-panel.ts";
import { faultEntries } from "../cluster/fault-entries.ts";
import { type FaultOffer, offersFor, targetIn } from "../../stage/faults.ts";
import { useConsole } from "../panels/etcd/use-console.ts";
import { useThrottledView } from "../../../playback/live/use-throttled.ts";
import type { CardModel } from "../../stage/store/model.ts";
import { isSimulatedClient } from "../../stage/store/clients.ts";
import { STORE_MESSAGES } from "./messages.ts";
import { renewLine } from "./suggestions.ts";

export interface MenuTarget extends Pick<CardModel, "client" | "lease" | "name"> {
  readonly element: HTMLElement;
  readonly byKey: boolean;
}

interface Props {
  readonly target: MenuTarget;
  readonly onClose: () => void;
  /** They come first. */
  readonly more?: readonly MenuEntry[];
}

export default function ClientMenu({ target: { client, lease, name, element, byKey }, onClose, more = [] }: Props) {
  const { menu } = useMessages(STORE_MESSAGES);
  const lang = useLang();
  const player = usePlayer();
  const console = useConsole();
  const show = use(ShowPanel);
  const hasDrawers = use(HasDrawers);
  const view = useThrottledView();
  const { etcd } = view;
  const canFail = etcd !== null && client !== null && (isSimulatedClient(etcd, client) || isTerminal(etcd, client));
  const faults = canFail ? faultsFor(view, client) : [];
  const entries = [...more, ...faultEntries(faults, player, lang)];
  if (lease !== null && console !== null && etcd?.leases.get(lease)?.state === "alive")
    entries.push(
      { id: "renew", title: menu.renew, separated: faults.length > 0, onSelect: () => console.run(renewLine(lease)) },
      { id: "revoke", title: menu.revoke, onSelect: () => console.run(`lease revoke ${lease}`) },
    );
  if (hasDrawers)
    entries.push({ id: "details", title: menu.details, onSelect: () => show(lease === null ? "watches" : "leases") });
  const { x, bottom } = element.getBoundingClientRect();
  return (
    <MenuAt {...{ entries, x, byKey, onClose }} y={bottom} label={menu.label(name)} title={name} returnTo={element} />
  );
}

function faultsFor(view: Mirror, id: ProcessId): FaultOffer[] {
  const target = targetIn(view, id);
  if (isDown(target.liveness)) return offersFor(target, "restart");
  return offersFor(
    target,
    "crash",
    "resume",
    "pause",
    isIsolated(id, view.memberIds, view.cuts) ? "reconnect" : "isolate",
  );
}
