import type { ProcessId } from "../../../engine/index.ts";
import { useView } from "../../playback/live/use.ts";

/** Where a client's program stands, as inline text for its card. */
export function ClientPosition({ id }: { readonly id: ProcessId }) {
  return useView(({ lab }) => lab?.clients.find((client) => client.id === id)?.threads[0]?.step);
}
