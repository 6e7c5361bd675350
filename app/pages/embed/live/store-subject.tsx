import { useLang } from "../../../i18n/store.ts";
import { useView } from "../../../playback/live/use.ts";
import { ExternalClientList } from "../../../views/external/client-list.tsx";
import { externalClientsOf } from "../../../views/external/clients.ts";
import { ExternalHeadline } from "../../../views/external/headline.tsx";
import { lineText } from "../../../views/panels/etcd/shell-messages.ts";
import { Transcript } from "../../../views/stage/console/transcript.tsx";
import { StoreCard } from "../../../views/store/store-card.tsx";
import { StoreHeadline } from "../../../views/store/store-headline.tsx";
import { MESSAGES } from "../messages.ts";
import css from "./running.module.css";

export default function StoreSubject() {
  const hasExternalClients = useView((view) => externalClientsOf(view).length > 0);
  const hasCommands = useView(({ etcd }) => (etcd?.console?.lines.length ?? 0) > 0);
  return (
    <>
      {hasExternalClients ? <ExternalHeadline /> : hasCommands ? null : <StoreHeadline />}
      {hasCommands ? <ConsoleOutput /> : null}
      <div className={css["subject"]}>
        <StoreCard>{hasExternalClients ? <ExternalClientList /> : null}</StoreCard>
      </div>
    </>
  );
}

/** Replaces the headline, which would describe the latest request of a background client. */
export function ConsoleOutput() {
  const lang = useLang();
  const view = useView(({ etcd }) => etcd?.console);
  const lines = view?.lines.map((line) => ({ ...line, text: lineText(line, lang) })) ?? [];
  return (
    <div className={css["console"]}>
      <Transcript model={{ lines, isBusy: view?.busy ?? false }} label={MESSAGES[lang].console} />
    </div>
  );
}
