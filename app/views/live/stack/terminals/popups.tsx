/** What a chip or a terminal's menu button opens. */
import { use } from "react";
import type { ProcessId } from "../../../../../engine/index.ts";
import { useLang } from "../../../../i18n/store.ts";
import { MenuAt, type MenuEntry } from "../../../../shared/ui/menu.tsx";
import { PopoverAt } from "../../../../shared/ui/popover.tsx";
import { HasDrawers } from "../../../../shared/ui/show-panel.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { Card } from "../../external/card.tsx";
import { externalClientsOf } from "../../external/clients.ts";
import { ETCD_MESSAGES } from "../../panels/etcd/messages.ts";
import { RequestScenes } from "../../panels/scenes/request-scenes.tsx";
import type { ChipContent } from "../../../picture/layouts/terminals/faces.ts";
import ClientMenu from "../../store/client-menu.tsx";
import { TOOL_MESSAGES } from "../../cluster/tool-messages.ts";
import { TYPING_MESSAGES } from "./messages.ts";
import css from "./terminals.module.css";

export interface Opened {
  /** Several are offered as a list. */
  readonly clients: readonly Pick<ChipContent, "id" | "name" | "kind" | "fault">[];
  readonly element: HTMLElement;
  readonly byKey: boolean;
  readonly showsRequest?: boolean;
}

interface Props {
  readonly opened: Opened;
  readonly view: Mirror;
  readonly enlarged: ProcessId | null;
  readonly onEnlarge: (terminal: ProcessId) => void;
  readonly onChoose: (terminal: ProcessId) => void;
  readonly onOpen: (change: (current: Opened | null) => Opened | null) => void;
}

export default function Popups({ opened, view, enlarged, onEnlarge, onChoose, onOpen }: Props) {
  const lang = useLang();
  const hasDrawers = use(HasDrawers);
  const { clients, element, byKey, showsRequest } = opened;
  const [client] = clients;
  const { x, bottom: y } = element.getBoundingClientRect();
  // A menu closes after its entry has opened the next one.
  const onClose = (): void => onOpen((current) => (current === opened ? null : current));
  const openNext = (change: Partial<Opened>): void =>
    void requestAnimationFrame(() => onOpen(() => ({ ...opened, ...change })));
  const { consoleRequest } = ETCD_MESSAGES[lang];
  if (client === undefined) return null;
  if (clients.length > 1) {
    const { allClients } = TOOL_MESSAGES[lang];
    const entries = clients.map((one) => ({
      id: one.id,
      title: one.fault === "" ? one.name : `${one.name}: ${one.fault}`,
      onSelect: () => (one.kind === "terminal" ? onChoose(one.id) : openNext({ clients: [one] })),
    }));
    return <MenuAt label={allClients} title={allClients} {...{ entries, x, y, byKey, onClose }} returnTo={element} />;
  }
  const { id, name, kind } = client;
  const program = externalClientsOf(view).find((one) => one.id === id);
  if (showsRequest === true || program !== undefined)
    return (
      <PopoverAt label={program ? name : consoleRequest} {...{ x, y, onClose }}>
        <div className={css["popover"]}>
          {program ? <Card externalClient={program} view={view} /> : <RequestScenes />}
        </div>
      </PopoverAt>
    );
  const { enlarge, shrink } = TYPING_MESSAGES[lang];
  const hasRequest = hasDrawers && view.scenes.some(({ what }) => what.startsWith("call-"));
  const ofTerminal: MenuEntry[] = [
    { id: "size", title: enlarged === id ? shrink : enlarge, onSelect: () => onEnlarge(id) },
    { id: "request", title: consoleRequest, disabled: !hasRequest, onSelect: () => openNext({ showsRequest: true }) },
  ];
  const lease = [...(view.etcd?.leases.values() ?? [])].findLast((one) => one.grantedTo === id && one.endedAt === null);
  return (
    <ClientMenu
      target={{ client: id, name, element, byKey, lease: kind === "service" ? (lease?.id ?? null) : null }}
      more={kind === "terminal" ? ofTerminal.slice(0, hasDrawers ? 2 : 1) : []}
      onClose={onClose}
    />
  );
}
