import { use, useMemo, useState } from "react";
import { useMessages } from "../../../i18n/store.ts";
import { usePlayer, useView } from "../../../playback/live/use.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { readRunState } from "../../../playback/store/run-state.ts";
import { clientIds, leaderId } from "../../../shared/view/facts.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { HasDrawers, ShowPanel } from "../../../shared/ui/show-panel.ts";
import { lazyPanel } from "../../boundary/lazy-panel.tsx";
import { headlineSelector } from "../../stage/headline/cluster-status.ts";
import { RAFT_MESSAGES } from "../../stage/raft/messages.ts";
import { CloseMore } from "./more.tsx";

const LogsDialog = lazyPanel(() => import("../logs/logs-dialog.tsx"));

/** The largest N among the recent writes of the form `x=N`. */
function lastWritten({ clients }: Mirror): number {
  const writes = [...clients.values()].flatMap((client) => client.requests);
  return Math.max(0, ...writes.map(({ value }) => Number(/^x=(\d{1,9})$/.exec(value ?? "")?.[1] ?? 0)));
}

/** Writes x=1, x=2 and so on through the newest leader. */
function WriteButton() {
  const messages = useMessages(RAFT_MESSAGES);
  const player = usePlayer();
  const [client] = useView(clientIds);
  const leader = useView(leaderId);
  const { status } = useView(useMemo(() => headlineSelector(), []));
  // While the run is paused, a write is not in the view yet, but the next one must still get a new value.
  const [sent, setSent] = useState({ at: -1, count: 0 });
  const count = useView((view) => Math.max(lastWritten(view), view.at === sent.at ? sent.count : 0)) + 1;
  const value = `x=${count}`;
  const write = (): void => {
    if (client === undefined) return;
    setSent({ at: readRunState(player.runId).view.at, count });
    void player.dispatch({ type: "write", client, member: leader, value, immediate: true });
  };
  const title =
    leader === null ? messages.toAnyone : messages[status.is === "alone" ? "toStaleLeader" : "toLeader"](leader);
  return (
    <Button title={title} disabled={client === undefined} onClick={write}>
      {messages.write(value)}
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

export default function RequestButtons({ tool }: { readonly tool: "write" | "read" }) {
  return tool === "write" ? <WriteButton /> : <OtherRequests />;
}
