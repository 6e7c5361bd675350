/** Scenes for elections and log repair. */
import type { SceneMessages } from "./messages.ts";
import type { SceneContext, SceneDescribers, SceneText } from "./scene-text.ts";

export const RAFT_SCENES: SceneDescribers = {
  "election-started": (scene, messages) => ({
    ...campaign(scene, messages),
    title: messages.raft.asks(scene.name),
  }),
  "pre-election-started": (scene, messages) => ({
    ...campaign(scene, messages),
    title: messages.raft.preVote(scene.name),
    related: ["pre-vote", "first-election"],
  }),
  "asks-again": ({ name, who }, { raft, why }) => ({
    title: raft.asksAgain(name),
    body: raft.lastFailed,
    claims: [{ is: "asks", who }],
    related: ["split-vote", "vote-refused"],
    why: why.plain,
  }),
  "asks-in-vain": ({ name, who, quorum }, { raft, why }) => ({
    title: raft.noQuorum(name),
    body: raft.tooFewVotes(quorum?.needs, quorum?.together),
    claims: [{ is: "asks", who }],
    related: ["minority", "pre-vote"],
    why: why.plain,
  }),
  "vote-refused": ({ name, who, figures }, { raft, why }) => ({
    title: raft.refuses(name, figures["for"]),
    body: raft.logBehind(figures["for"]),
    claims: [{ is: "refuses-vote", who, rule: "log-up-to-date" }],
    related: ["vote-refused"],
    why: why.plain,
  }),
  "became-leader": ({ name, who, figures: { term } }, { raft, why }) => ({
    title: raft.leads(name),
    body: raft.elected(term),
    claims: [{ is: "leads", who, term: Number(term) }],
    related: [term === 1 ? "first-election" : "crash-the-leader"],
    why: why.who(name),
  }),
  "stepped-down": ({ name, who, reason, figures: { rule } }, { raft, why }) => ({
    title: raft.stepsDown(name),
    body: rule === "quorum-inactive" ? raft.quorumInactive : raft.reason(reason()),
    claims: [{ is: "not", fact: { is: "leads", who } }],
    related: ["minority"],
    why: why.plain,
  }),
  "higher-term": ({ name, who, figures: { from, term } }, { raft, why }) => ({
    title: raft.stepsDown(name),
    body: raft.higherTerm(term, from),
    claims: [{ is: "not", fact: { is: "leads", who } }],
    related: ["pre-vote", "minority"],
    why: why.plain,
  }),
  truncated: ({ name, figures: { count, index } }, { raft, why }) => ({
    title: raft.truncates(name, count),
    body: raft.conflict(index),
    related: ["log-repair", "figure-8"],
    why: why.plain,
  }),
  "snapshot-installed": ({ sentence }, { why }) => ({ title: sentence(), related: ["log-repair"], why: why.plain }),
};

function campaign(
  { name, who, quorum, reason, figures: { rule, waited } }: SceneContext,
  { raft, why }: SceneMessages,
): Omit<SceneText, "title"> {
  const cause =
    rule === "election-timeout"
      ? raft.timeout(waited)
      : rule === "pre-votes-won"
        ? raft.preVotesWon
        : raft.reason(reason());
  return {
    body: quorum === null || quorum.all === 1 ? cause : raft.needs(cause, quorum.needs, quorum.all),
    claims: [{ is: "asks", who }],
    related: ["first-election", "split-vote", "vote-refused"],
    why: why.who(name),
  };
}
