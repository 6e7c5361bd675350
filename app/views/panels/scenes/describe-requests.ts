/** Scenes for client requests: writes and reads of the Raft register, and commands typed at the etcd console. */
import type { SceneContext, SceneDescribers } from "./scene-text.ts";

const RELATED_BY_COMMAND: Readonly<Record<string, readonly string[]>> = {
  put: ["one-put", "revisions"],
  del: ["revisions", "watch"],
  get: ["revisions", "stale-read"],
  compact: ["revisions"],
  grant: ["lease-and-leader"],
  revoke: ["lease-and-leader"],
};

const relatedStories = ({ label }: SceneContext["figures"]): readonly string[] =>
  RELATED_BY_COMMAND[String(label).split(" ")[0] ?? ""] ?? ["one-put"];

export const REQUEST_SCENES: SceneDescribers = {
  "write-asked": ({ byUser, name, figures: { value } }, { requests }) => ({
    title: requests.writes(name, value, byUser),
    body: requests.awaitsCommit,
    related: ["one-put", "minority"],
  }),
  "write-done": ({ name, figures: { value } }, { requests, why }) => ({
    title: requests.committed(value),
    body: requests.acknowledged(name),
    claims: [{ is: "not", fact: { is: "copies", count: 0, entry: String(value) } }],
    related: ["one-put"],
    why: why.cause,
  }),
  "write-unknown": ({ figures: { value } }, { requests }) => ({
    title: requests.unanswered(value),
    body: requests.outcomeUnknown,
    related: ["minority", "figure-8"],
  }),
  "read-asked": ({ byUser, sentence }, { requests }) => ({
    title: byUser ? requests.youRead : sentence(),
    related: ["stale-read"],
  }),
  "read-done": ({ sentence }, { why }) => ({ title: sentence(), related: ["stale-read"], why: why.cause }),

  "call-sent": ({ figures, figures: { member, label } }, { requests }) => ({
    title: requests.sent(member, label),
    related: relatedStories(figures),
  }),
  "call-proposed": ({ name, who, figures: { member, index } }, { requests }) => ({
    title: member === who ? requests.appended(name) : requests.forwarded(member, name),
    body: requests.uncommitted(name, index),
    claims: [{ is: "leads", who }],
  }),
  "call-committed"({ who, figures: { disks, label } }, { requests, why }) {
    const ids = String(disks).split(" ");
    return {
      title: requests.onDisks(ids.length),
      body: requests.copies(ids),
      // The leader gives a lease its id, so a grant's entry says more than its request.
      claims: String(label).startsWith("grant") ? [] : [{ is: "committed", who, entry: String(label) }],
      why: why.cause,
    };
  },
  "call-confirmed": ({ name }, { requests }) => ({
    title: requests.confirmed(name),
    body: requests.noEntry,
  }),
  "call-told": ({ name, figures, figures: { revision, index } }, { requests, why }) => ({
    title: index === null ? requests.answers(name) : requests.answersWith(name, "OK"),
    body: revision ? requests.revision(revision) : undefined,
    related: relatedStories(figures),
    why: why.cause,
  }),
  "call-told-else": ({ name }, { requests, why }) => ({
    title: requests.answersWith(name, "FAILURE"),
    body: requests.failureBranch,
    related: ["transaction-lock"],
    why: why.cause,
  }),
  "call-refused": ({ name, figures: { error, outcome } }, { requests, why }) => ({
    title: requests.error(name, error),
    body: outcome === "unknown" ? requests.mayCommit : undefined,
    why: why.cause,
  }),
  "call-lost": ({ figures: { member } }, { requests }) => ({
    title: requests.lost(member),
    body: requests.outcomeUnknown,
  }),
  "call-given-up": (_scene, { requests }) => ({
    title: requests.givenUp,
    body: requests.outcomeUnknown,
    related: ["minority"],
  }),
  "etcd-lease-expired": ({ sentence }, { requests, why }) => ({
    title: requests.leaseExpires,
    body: sentence(),
    related: ["lease-and-leader"],
    why: why.cause,
  }),
};
