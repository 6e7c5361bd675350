/** The English strings of members and partitions. The stories' dictionaries include them, and have the Chinese. */
export const MEMBERS_EN = {
  roles: {
    leader: "leader",
    follower: "follower",
    learner: "learner",
    candidate: "candidate",
    "pre-candidate": "pre-candidate",
    looking: "looking",
    outside: "non-member",
    primary: "primary",
    replica: "replica",
    alone: "server",
    crashed: "crashed",
    panicked: "panicked",
    paused: "paused",
  },
  /** "pre-candidate" does not fit in a circle. */
  preVote: "pre-vote",
  halves: { old: "old config", new: "new config" },
  term: (term: number) => `term ${term}`,
  lastIn: (term: string) => `last in ${term}`,
  label: (id: string, details: readonly unknown[]) => `${id}: ${details.join(", ")}`,
  votes: (has: number, of: number) => `${has} of ${of} ${of === 1 ? "vote" : "votes"}`,
  votedFor: (id: string) => `voted ${id}`,
  lostQuorum: "lost quorum",
};

export type MemberStrings = typeof MEMBERS_EN;
