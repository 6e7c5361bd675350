import { use, useMemo, useState } from "react";
import { defineMessages } from "../../../i18n/messages.ts";
import { useMessages } from "../../../i18n/store.ts";
import { usePlayer, useRunState, useView } from "../../../playback/live/use.ts";
import { clientIds, leaderId } from "../../../shared/view/facts.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { HasDrawers, ShowPanel } from "../../../shared/ui/show-panel.ts";
import { lazyPanel } from "../../boundary/lazy-panel.tsx";
import { headlineSelector } from "../../picture/headline/cluster-status.ts";
import { RAFT_MESSAGES } from "../../stage/raft/messages.ts";
import { staleLeaderToWrite } from "./choices.ts";
import { CloseMore } from "./more.tsx";
import { nextCount, useLastSent, writeNext } from "./write.ts";

const MESSAGES = defineMessages({
  en: { writeTo: (id: string) => `Write to ${id}` },
  zh: { writeTo: (id) => `写入 ${id}` },
});

const LogsDialog = lazyPanel(() => import("../logs/logs-dialog.tsx"));

function useNextValue(): string {
  const sent = useLastSent();
  return `x=${useRunState((state) => nextCount(state, sent))}`;
}

function WriteButton() {
  const messages = useMessages(RAFT_MESSAGES);
  const player = usePlayer();
  const [client] = useView(clientIds);
  const leader = useView(leaderId);
  const { status } = useView(useMemo(() => headlineSelector(), []));
  const title =
    leader === null ? messages.toAnyone : messages[status.is === "alone" ? "toStaleLeader" : "toLeader"](leader);
  return (
    <Button title={title} aria-keyshortcuts="W" disabled={client === undefined} onClick={() => writeNext(player)}>
      {messages.write(useNextValue())}
    </Button>
  );
}

/** The usual button writes to the newest leader, which never shows what a stale one does with a write. */
function StaleWriteButton() {
  const { toStaleLeader } = useMessages(RAFT_MESSAGES);
  const { writeTo } = useMessages(MESSAGES);
  const player = usePlayer();
  const closeMore = use(CloseMore);
  const stale = useView(staleLeaderToWrite);
  if (stale === null) return null;
  const write = (): void => {
    writeNext(player, stale);
    closeMore?.();
  };
  return (
    <Button data-guide="" title={toStaleLeader(stale)} onClick={write}>
      {writeTo(stale)}
    </Button>
  );
}

/** A linearizable read, and on the page the forms for other requests and for an exercise's logs. */
function OtherRequests() {
  const messages = useMessages(RAFT_MESSAGES);
  const player = usePlayer();
  const show = use(ShowPanel);
  const closeMore = use(CloseMore);
  const [client] = useView(clientIds);
  const member = useView(leaderId);
  const read = (): void => {
    if (client !== undefined)
      void player.dispatch({ type: "read", client, member, serializable: false, immediate: true });
    closeMore?.();
  };
  const openForm = (): void => {
    closeMore?.();
    show("write");
  };
  return (
    <>
      <Button disabled={client === undefined} onClick={read}>
        {messages.read}
      </Button>
      {use(HasDrawers) && (
        <>
          <Button onClick={openForm}>{messages.moreWrites}</Button>
          <LogsButton />
        </>
      )}
    </>
  );
}

function LogsButton() {
  const { fromLogs } = useMessages(RAFT_MESSAGES);
  const closeMore = use(CloseMore);
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button onClick={() => setOpen(true)}>{fromLogs}</Button>
      {isOpen && <LogsDialog onClose={closeMore ?? (() => setOpen(false))} />}
    </>
  );
}

export default function RequestButtons({ tool }: { readonly tool: "write" | "staleWrite" | "read" }) {
  if (tool === "staleWrite") return <StaleWriteButton />;
  return tool === "write" ? <WriteButton /> : <OtherRequests />;
}
