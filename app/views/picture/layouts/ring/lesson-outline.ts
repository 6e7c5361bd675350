/** What a whole replay needs room for. The layout is made for that, so nothing moves while the run plays. */
import type { Replay } from "../../../../../engine/api/replay.ts";
import { memoized } from "../../../../shared/memoized.ts";

export interface Outline {
  readonly members: number;
  /** The number of clients that send a request. */
  readonly clients: number;
  /** The length of the longest log. */
  readonly entries: number;
  /** The values that are written. */
  readonly values: readonly string[];
  readonly changesVoters: boolean;
}

export const outlineOf = memoized(({ views, servers, account, cluster }: Replay): Outline => {
  const { requests } = account;
  const lengths = (views?.deltas ?? []).flatMap(({ members = [] }) => members.map(({ lastIndex }) => lastIndex));
  return {
    members: Math.max(1, servers.length),
    clients: new Set(requests.map(({ client }) => client)).size,
    entries: lengths.reduce((most, length) => Math.max(most, length), 0),
    values: [...new Set(requests.flatMap(({ does, value }) => (does === "write" ? (value ?? []) : [])))],
    changesVoters: cluster.some(([, { conf }]) => conf !== undefined),
  };
});
