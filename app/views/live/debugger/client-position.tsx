/** What a client's card says about its place in its listing. This module loads every lock's listings. */
import type { BreakpointHit, LabClientView, ProcessId } from "../../../../engine/index.ts";
import { placeOf } from "../../../../engine/api/lock-labs.ts";
import { useMessages } from "../../../i18n/store.ts";
import type { Question } from "../../stage/lock/card-model.ts";
import { listingId } from "../panels/code/listing-reader.ts";
import { DEBUGGER_MESSAGES } from "./messages.ts";
import { type DebuggerView, positionOf, questionOf } from "./position.ts";
import { listedClient, useSelectedClient } from "./selection.ts";
import { useClients, usePositionOf, useSourceText } from "./use-clients.ts";

/** The comparison that a client has yet to pass, if it stands before one. */
export function openQuestion(client: LabClientView, view: DebuggerView, hit: BreakpointHit | null): Question | null {
  return questionOf(listingId(client), view.language, positionOf(client, view, hit));
}

/** Where a client's program stands, as inline text for its card. */
export function ClientPosition({ id }: { readonly id: ProcessId }) {
  const words = useMessages(DEBUGGER_MESSAGES);
  const clients = useClients() ?? [];
  const client = clients.find((one) => one.id === id);
  const listed = listedClient(clients, useSelectedClient());
  const positionFor = usePositionOf();
  const source = useSourceText();
  if (client === undefined) return null;
  const { line, status } = positionFor(client);
  // A line number would point into the wrong listing if that shows another client's program.
  if (line === undefined || listingId(listed ?? client) !== listingId(client)) return words.status[status];
  return (
    <>
      <b>{words.line(placeOf(source, line + 1))}</b> · {words.status[status]}
    </>
  );
}
