/** What became of the resource that a lock protects. */
import type { ProcessId } from "../../sim/command.ts";
import type { TraceEvent } from "../../sim/events.ts";
import { type ResourceView, type ResourceWrite, WRITES_SHOWN } from "../../trace/lab-view.ts";
import { RESOURCE } from "../config.ts";
import { isSmaller } from "../resource.ts";

export function newResource(fenced: boolean): ResourceView {
  return { id: RESOURCE, fenced, value: null, writer: null, greatest: null, writes: [], lostUpdates: 0, refused: 0 };
}

/** The same object if the event changes nothing. @param holder who really holds the lock */
export function resourceAfter(
  resource: ResourceView,
  { at, id, event }: TraceEvent,
  holder: ProcessId | null,
): ResourceView {
  switch (event.type) {
    case "resource-fence":
      return { ...resource, fenced: event.on };
    case "resource-refused": {
      const { client, value, token, greatest } = event;
      const write = { client, value, token, at, event: id, taken: false, greatest, lostUpdate: false };
      const { refused, writes } = resource;
      return { ...resource, refused: refused + 1, writes: lastOf(writes, write) };
    }
    case "resource-wrote": {
      const { client, value, token } = event;
      const { writer, greatest, lostUpdates, writes } = resource;
      const isOld = token !== null && isSmaller(token, greatest);
      const isHolders = writer !== null && writer !== client && holder === writer;
      // A holder that writes in its turn loses nothing, even if its token is the smaller one.
      const lostUpdate = (isOld && holder !== client) || isHolders;
      const write = { client, value, token, at, event: id, taken: true, greatest: null, lostUpdate };
      return {
        ...resource,
        value,
        writer: client,
        greatest: token === null || isOld ? greatest : token,
        lostUpdates: lostUpdates + (lostUpdate ? 1 : 0),
        writes: lastOf(writes, write),
      };
    }
    default:
      return resource;
  }
}

function lastOf(writes: readonly ResourceWrite[], write: ResourceWrite): readonly ResourceWrite[] {
  return [...writes, write].slice(-WRITES_SHOWN);
}
