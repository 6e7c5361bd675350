import type { ProcessId } from "../../../../engine/index.ts";
import { placeOf } from "../../../../engine/lock-labs.ts";
import { useMessages } from "../../../i18n/store.ts";
import { DEBUGGER_MESSAGES } from "./messages.ts";
import { usePositionOf, useSourceText } from "./use-clients.ts";
import { useThrottledPart } from "../../../playback/live/use-throttled.ts";

/** Where a client's program stands, as inline text for its card. */
export function ClientPosition({ id }: { readonly id: ProcessId }) {
  const words = useMessages(DEBUGGER_MESSAGES);
  const client = useThrottledPart(({ lab }) => lab?.clients.find((one) => one.id === id));
  const positionOf = usePositionOf();
  const source = useSourceText();
  if (client === undefined) return null;
  const { line, status } = positionOf(client);
  if (line === undefined) return words.status[status];
  return (
    <>
      <b>{words.line(placeOf(source, line + 1))}</b> · {words.status[status]}
    </>
  );
}
