import type { ComponentProps } from "react";
import { clientName, isDown } from "../../../../engine/index.ts";
import { useLang } from "../../../i18n/store.ts";
import { usePlayer, useView } from "../../../playback/live/use.ts";
import { MenuAt } from "../../../shared/ui/menu.tsx";
import { offersFor, targetIn } from "../../stage/faults.ts";
import { useWhyEntry } from "../../why-button/why-button.tsx";
import { faultEntries } from "./fault-entries.ts";
import { useFaultTiming } from "./fault-timing.tsx";
import { MemberMenu } from "./member-menu.tsx";
import { ACTION_MESSAGES } from "./action-messages.ts";

export default function ProcessMenu(props: ComponentProps<typeof MemberMenu>) {
  const isClient = useView(({ clientIds }) => clientIds.includes(props.id));
  return isClient ? <ClientMenu {...props} /> : <MemberMenu {...props} />;
}

type Props = Omit<ComponentProps<typeof MemberMenu>, "onWrite">;

/** The context menu of a lock client, with the most instructive faults first. */
function ClientMenu({ id, more = [], about, ...menu }: Props) {
  const lang = useLang();
  const player = usePlayer();
  const whyEntry = useWhyEntry(id);
  const view = useView((current) => current);
  const [timing, header] = useFaultTiming(about ?? clientName(id));
  const target = targetIn(view, id);
  if (target.isHeld === undefined) return null;
  const ofLinks = isDown(target.liveness) ? [] : offersFor(target, "reconnect", "isolate").slice(0, 1);
  const entries = [
    ...faultEntries(offersFor(target, "restart", "resume", "pause", "crash"), player, lang, timing),
    ...faultEntries([...ofLinks, ...offersFor(target, "holdBack", "letGo")], player, lang, timing, true),
  ];
  return (
    <MenuAt
      title={clientName(id)}
      {...menu}
      about={header}
      label={ACTION_MESSAGES[lang].menuLabel(clientName(id))}
      entries={[...entries, ...more, whyEntry]}
      returnTo={document.querySelector<SVGElement>(`[data-client="${id}"]`)}
    />
  );
}
