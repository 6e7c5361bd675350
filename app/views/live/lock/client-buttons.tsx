/** The buttons on a lock client's card. */
import { type ReactNode, useState } from "react";
import { clientName, type LabClientView } from "../../../../engine/index.ts";
import { useLang, useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePlayer, useRunState, useView } from "../../../playback/live/use.ts";
import { memberIds } from "../../../shared/view/facts.ts";
import { isWaiting } from "../../../playback/store/selectors.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { lazyPanel } from "../../boundary/lazy-panel.tsx";
import { ACTION_MESSAGES } from "../cluster/action-messages.ts";
import { useSelectedClient } from "../debugger/selection.ts";
import { type ClientRow, statusText } from "../../stage/lock/card-model.ts";
import { buttonOn, faultLabel, linksIn } from "../../stage/faults.ts";
import { LOCK_MESSAGES } from "../../stage/lock/messages.ts";

const ProcessMenu = lazyPanel(() => import("../cluster/process-menu.tsx"));

export function FaultButton({ client }: { readonly client: LabClientView }) {
  const lang = useLang();
  const player = usePlayer();
  const { name, command } = buttonOn({
    ...client,
    links: linksIn(
      useView((view) => view.cuts),
      client.id,
      useView(memberIds),
    ),
  });
  // "Reconnect" is too long for a card.
  const label = name === "reconnect" ? LOCK_MESSAGES[lang].heal : faultLabel(name, lang);
  const isBusy = useRunState(isWaiting(command));
  return (
    <Button
      aria-busy={isBusy}
      aria-label={`${label} ${clientName(client.id)}`}
      onClick={() => void player.dispatch(command)}
    >
      {label}
    </Button>
  );
}

interface MenuProps {
  readonly row: ClientRow;
  /** Whether the button's name has the client's status. */
  readonly isNamed: boolean;
  readonly children: ReactNode;
}

export function MenuButton({ row, isNamed, children }: MenuProps) {
  const language = useLanguage();
  const { menuLabel } = useMessages(ACTION_MESSAGES);
  const [at, setAt] = useState<{ readonly x: number; readonly y: number; readonly byKey: boolean } | null>(null);
  const { id } = row.client;
  const name = clientName(id);
  return (
    <>
      <button
        type="button"
        data-client={id}
        aria-label={isNamed ? `${name}: ${statusText(language, row)}` : menuLabel(name)}
        aria-haspopup="menu"
        onClick={({ currentTarget, detail }) => {
          const { x, bottom } = currentTarget.getBoundingClientRect();
          useSelectedClient.setState(id, true);
          setAt({ x, y: bottom, byKey: detail === 0 });
        }}
      >
        {children}
      </button>
      {at && <ProcessMenu id={id} {...at} onClose={() => setAt(null)} onWrite={null} />}
    </>
  );
}
