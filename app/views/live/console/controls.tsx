/** The controls that the console and the picture's terminals share. */
import { useState } from "react";
import { type ConsoleView, type ProcessId, SPARE_TERMINALS } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { usePlayer, useView } from "../../../playback/live/use.ts";
import { Select } from "../../../shared/ui/select.tsx";
import { memberIds } from "../../../shared/view/facts.ts";
import { ETCD_MESSAGES } from "../panels/etcd/messages.ts";
import type { ConsoleControls } from "../panels/etcd/use-console.ts";
import { endpointChoice, NO_CHOICE, recentTerminals } from "./terminals.ts";

export function useRecent(all: readonly ConsoleView[]): [recent: ProcessId[], choose: (id: ProcessId) => void] {
  const [chosen, setChosen] = useState(NO_CHOICE);
  const { choice, recent } = recentTerminals(all, chosen);
  if (choice !== chosen) setChosen(choice);
  return [recent, (id) => setChosen({ ...choice, ids: [id, ...recent] })];
}

/** @returns a function that opens a terminal and may run a line in it, or null if all are open */
export function useOpenTerminal(onOpened: (id: ProcessId) => void): ((line?: string) => void) | null {
  const player = usePlayer();
  const client = useView(({ etcd }) => SPARE_TERMINALS.find((id) => !etcd?.terminals?.has(id)));
  if (client === undefined) return null;
  return (text) => {
    const input = text === undefined ? ({ do: "type", text: "" } as const) : ({ do: "line", text } as const);
    void player.dispatch({ type: "console", client, input }).then((refusal) => refusal ?? onOpened(client));
  };
}

/** Selects the member to talk to, by setting the console's variable for etcdctl's endpoints. */
export function Endpoint({ console }: { readonly console: ConsoleControls }) {
  const messages = useMessages(ETCD_MESSAGES);
  const members = useView(memberIds);
  return (
    <Select
      bare
      label={messages.consoleEndpoint}
      {...endpointChoice(console.view, members, messages.consoleEndpointAll)}
      onChange={(endpoints) => console.line(`ETCDCTL_ENDPOINTS=${endpoints}`)}
    />
  );
}
