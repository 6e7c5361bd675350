import type { ComponentProps } from "react";
import { clientName, type Command, isDown, linkKey } from "../../../engine/index.ts";
import { useMessages } from "../../i18n/store.ts";
import { usePlayer, useView } from "../../playback/live/use.ts";
import { useText } from "../../i18n/use-text.ts";
import { memberIds } from "../../shared/view/facts.ts";
import { MenuAt, type MenuEntry } from "../../shared/ui/menu.tsx";
import { useWhyEntry } from "../why-button/why-button.tsx";
import { MemberMenu } from "./member-menu.tsx";
import { linksOf } from "./gesture.ts";
import { CLUSTER_MESSAGES } from "./messages.ts";
import { TOOL_MESSAGES } from "./tool-messages.ts";

export default function ProcessMenu(props: ComponentProps<typeof MemberMenu>) {
  const isClient = useView(({ clientIds }) => clientIds.includes(props.id));
  return isClient ? <ClientMenu {...props} /> : <MemberMenu {...props} />;
}

type Props = Omit<ComponentProps<typeof MemberMenu>, "onWrite">;

/** The context menu of a lock client, with the most instructive faults first. */
function ClientMenu({ id, ...at }: Props) {
  const text = useText();
  const messages = useMessages(TOOL_MESSAGES);
  const clusterMessages = useMessages(CLUSTER_MESSAGES);
  const player = usePlayer();
  const whyEntry = useWhyEntry(id);
  const client = useView(({ lab }) => lab?.clients.find((one) => one.id === id) ?? null);
  const members = useView(memberIds);
  const cuts = useView((view) => view.cuts);
  if (client === null) return null;
  const { liveness, held } = client;
  const down = isDown(liveness);
  const links = linksOf(id, members);
  const cut = links.filter((link) => cuts.has(linkKey(link)));
  const entry = (title: string, command: Command, more: Partial<MenuEntry> = {}): MenuEntry => ({
    id: command.type,
    title,
    onSelect: () => void player.dispatch(command),
    ...more,
  });
  const entries = down
    ? [entry(text("command.restart"), { type: "restart", process: id })]
    : [
        liveness === "paused"
          ? entry(text("command.resume"), { type: "resume", process: id })
          : entry(text("command.pause"), { type: "pause", process: id }),
        entry(text("command.crash"), { type: "crash", process: id }, { danger: true }),
        cut.length > 0
          ? entry(messages.reconnect, { type: "mend", links: cut }, { separated: true })
          : entry(messages.isolate, { type: "cut", links }, { separated: true }),
        entry(held ? messages.letGo : messages.holdBack, { type: "hold-back", client: id, on: !held }),
      ];
  return (
    <MenuAt
      {...at}
      label={clusterMessages.menuLabel(clientName(id))}
      title={clientName(id)}
      entries={[...entries, whyEntry]}
      returnTo={document.querySelector<SVGElement>(`[data-client="${id}"]`)}
    />
  );
}
