/** A client's latest requests with their results, which stand on its link to the servers. */
import { clientName, type ProcessId } from "../../../../../engine/index.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { useReplayFrame } from "../../../../playback/replay/use.ts";
import { exchangesAt } from "./client-notes.ts";
import { RECORD_MESSAGES } from "./messages.ts";
import css from "./requests.module.css";

export function Requests({ id }: { readonly id: ProcessId }) {
  const strings = useMessages(RECORD_MESSAGES);
  const { replay, at } = useReplayFrame();
  const exchanges = exchangesAt(strings, replay, id, at);
  if (exchanges.length === 0) return null;
  return (
    <ol className={css["requests"]} aria-label={strings.requests(clientName(id))}>
      {exchanges.map(({ request, result, state }) => (
        <li key={request} data-state={state}>
          {request} <b>→ {result}</b>
        </li>
      ))}
    </ol>
  );
}
