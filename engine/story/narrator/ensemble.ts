/** ZooKeeper's elections. Raft stands in for ZAB, so these sentences say only what is true of both. */
import type { Narrated, Narration, Narrations } from "./narration.ts";
import { RAFT } from "./raft.ts";

function looks({ name, who }: Narrated): Narration {
  return { title: [`${name} looks for a leader.`, `${name} 在寻找领导者。`], claims: [{ is: "asks", who }] };
}

export const ENSEMBLE: Narrations = {
  "election-started": looks,
  "pre-election-started": looks,
  "asks-again": looks,
  "became-leader": (event) => ({
    ...RAFT["became-leader"](event),
    title: [`${event.name} becomes the leader.`, `${event.name} 成为领导者。`],
    text: [
      "It has every committed znode, and restarts the sessions’ timers.",
      "它拥有所有已提交的 znode，并让各个会话重新计时。",
    ],
    related: [],
  }),
  "higher-term"(event) {
    const said = RAFT["higher-term"](event);
    return said && { ...said, text: ["It learns of a later election.", "它得知之后又有过一次选举。"], related: [] };
  },
};
