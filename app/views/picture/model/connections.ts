/** The members to which a client is connected, and the one that it has lost. */
import { linked, type ProcessId, tablesOf } from "../../../../engine/index.ts";
import { livenessOf } from "../../../shared/view/facts.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";

/** The member of its last request comes first, and then those of its streams. */
export function connectedMembers(view: Mirror, client: ProcessId): ProcessId[] {
  const connection = tablesOf(view)?.connections.get(client);
  if (connection === undefined) return [];
  const { member, state, streams } = connection;
  return [...new Set([...(state === "open" ? [member] : []), ...streams.map((stream) => stream.member)])];
}

/** A connection that a fault has ended is missed until its client uses another. */
export function lostMember(view: Mirror, client: ProcessId): ProcessId | undefined {
  const { cuts } = view;
  const connection = tablesOf(view)?.connections.get(client);
  if (connection === undefined) return undefined;
  const { member, state } = connection;
  if (connectedMembers(view, client).includes(member)) return undefined;
  // A client hangs up on a member that does not answer its pings.
  const isSilent = !linked(cuts, client, member) || livenessOf(member)(view) === "paused";
  return state !== "closed" || isSilent ? member : undefined;
}

/** The paused server that has a client's ZooKeeper session. The connection stays open until the client times out. */
export function pausedServer(view: Mirror, client: ProcessId): ProcessId | undefined {
  if (view.zookeeper === null) return undefined;
  return connectedMembers(view, client).find((member) => livenessOf(member)(view) === "paused");
}
