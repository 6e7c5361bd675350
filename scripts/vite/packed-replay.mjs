/** Shrinks the replay that is inlined in the first page. */
import { literal } from "../build/stories.mjs";

/**
 * An expression for the story and its replay. Heartbeats and timer resets are periodic, so the differences between
 * their times compress much better than the times.
 *
 * @param {import("../build/story-data.ts").BuiltReplay} built
 */
export function packedLiteral({ story, replay }) {
  const messages = replay.messages.map((sent, i, all) => ({ ...sent, at: sent.at - (all[i - 1]?.at ?? 0) }));
  const servers = replay.servers.map((server) => ({
    ...server,
    timer: server.timer.map(([at, span], i, all) => [at - (all[i - 1]?.[0] ?? 0), span]),
  }));
  return `((built) => {
    built.replay.messages.reduce((at, sent) => (sent.at += at), 0);
    for (const { timer } of built.replay.servers) timer.reduce((at, reset) => (reset[0] += at), 0);
    return built;
  })(${literal({ story, replay: { ...replay, messages, servers } })})`;
}
