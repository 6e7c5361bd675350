import { use, useMemo, useState } from "react";
import { useMessages } from "../../../i18n/store.ts";
import { usePlayer, useView } from "../../../playback/live/use.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { readRunState } from "../../../playback/store/run-state.ts";
import { clientIds, leaderId, suggestsCrash } from "../../../shared/view/facts.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { HasDrawers, ShowPanel } from "../../../shared/ui/show-panel.ts";
import { headlineSelector } from "../../stage/headline/cluster-status.ts";
import { RAFT_MESSAGES } from "./messages.ts";

/** The largest N among the recent writes of the form `x=N`. */
function lastWritten({ clients }: Mirror): number {
  const writes = [...clients.values()].flatMap((client) => client.requests);
  return Math.max(0, ...writes.map(({ value }) => Number(/^x=(\d{1,9})$/.exec(value ?? "")?.[1] ?? 0)));
}

/** Writes x=1, x=2 and so on through the newest leader. */
export function WriteButton() {
  const messages = useMessages(RAFT_MESSAGES);
  const player = usePlayer();
  const show = use(ShowPanel);
  const hasDrawers = use(HasDrawers);
  const [client] = useView(clientIds);
  const isSuggested = !useView(suggestsCrash);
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
  return (
    <>
      <span>
        {leader === null ? messages.toAnyone : messages[status.is === "alone" ? "toStaleLeader" : "toLeader"](leader)}
      </span>
      <Button {...(isSuggested && { look: "solid" })} disabled={client === undefined} onClick={write}>
        {messages.write(value)}
      </Button>
      {hasDrawers ? (
        <Button look="quiet" square aria-label={messages.moreWrites} onClick={() => show("write")}>
          …
        </Button>
      ) : null}
    </>
  );
}
