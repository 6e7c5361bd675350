import type { ReactNode } from "react";
import { useLang } from "../../../i18n/store.ts";
import { useView } from "../../../playback/live/use.ts";
import { ExternalClientList } from "../../../views/live/external/client-list.tsx";
import { externalClientsOf } from "../../../views/live/external/clients.ts";
import { Screens, useTerminals } from "../../../views/live/console/screens.tsx";
import { StoreCard } from "../../../views/live/store/store-card.tsx";
import { ExternalHeadline, StoreHeadline } from "../../../views/live/plain/store-headline.tsx";
import type { FrameProps } from "../../../views/live/stack/frame/headline-row.tsx";
import { MESSAGES } from "../messages.ts";
import { lazyPanel } from "../../../views/boundary/lazy-panel.tsx";
import { canType } from "../options.ts";
import { useFrame } from "../state.ts";
import { terminalsPanelOf } from "./model.ts";
import css from "./stage.module.css";

const ConsolePanel = lazyPanel(() => import("../../../views/live/console/console-panel.tsx"));

export default function StoreSubject(frame: FrameProps) {
  const hasExternalClients = useView((view) => externalClientsOf(view).length > 0);
  const terminals = useTerminalsPanel();
  // Beside recorded commands, the headline would describe the latest request of a background client.
  const hasHeadline = useFrame(({ options }) => canType(options)) || terminals === null;
  return (
    <>
      {hasExternalClients ? <ExternalHeadline {...frame} /> : hasHeadline && <StoreHeadline {...frame} />}
      {terminals}
      <div className={css["subject"]} inert={!frame.canAct}>
        <StoreCard>{hasExternalClients ? <ExternalClientList /> : null}</StoreCard>
      </div>
    </>
  );
}

function useTerminalsPanel(): ReactNode {
  const lang = useLang();
  const terminals = useTerminals();
  const panel = useFrame(({ options }) => terminalsPanelOf(options, terminals));
  if (panel === "console")
    return (
      <div className={css["typing"]}>
        <ConsolePanel />
      </div>
    );
  if (panel === null) return null;
  return (
    <div className={css["console"]}>
      <Screens terminals={terminals} label={MESSAGES[lang].console} isInteractive={false} />
    </div>
  );
}
