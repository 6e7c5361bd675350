/** Scenes for client requests: writes and reads of the Raft register, and commands typed at the etcd console. */
import type { SceneContext, SceneDescribers } from "./scene-text.ts";

const LIKE: Readonly<Record<string, readonly string[]>> = {
  put: ["one-put", "revisions"],
  del: ["revisions", "watch"],
  get: ["revisions", "stale-read"],
  compact: ["revisions"],
  grant: ["lease-and-leader"],
  revoke: ["lease-and-leader"],
};

const like = ({ label }: SceneContext["figures"]): readonly string[] =>
  LIKE[String(label).split(" ")[0] ?? ""] ?? ["one-put"];

export const OF_CALLS: SceneDescribers = {
  "write-asked": ({ own, name, figures: { value } }, { calls }) => ({
    title: calls.writes(name, value, own),
    words: calls.awaitsCommit,
    like: ["one-put", "minority"],
  }),
  "write-done": ({ name, figures: { value } }, { calls, why }) => ({
    title: calls.committed(value),
    words: calls.acknowledged(name),
    claims: [{ is: "not", fact: { is: "copies", count: 0, entry: String(value) } }],
    like: ["one-put"],
    why: why.cause,
  }),
  "write-unknown": ({ figures: { value } }, { calls }) => ({
    title: calls.unanswered(value),
    words: calls.outcomeUnknown,
    like: ["minority", "figure-8"],
  }),
  "read-asked": ({ own, sentence }, { calls }) => ({
    title: own ? calls.youRead : sentence(),
    like: ["stale-read"],
  }),
  "read-done": ({ sentence }, { why }) => ({ title: sentence(), like: ["stale-read"], why: why.cause }),

  "call-sent": ({ figures, figures: { member, label } }, { calls }) => ({
    title: calls.sent(member, label),
    like: like(figures),
  }),
  "call-proposed": ({ name, who, figures: { member, index } }, { calls }) => ({
    title: member === who ? calls.appended(name) : calls.forwarded(member, name),
    words: calls.uncommitted(name, index),
    claims: [{ is: "leads", who }],
  }),
  "call-committed"({ who, figures: { disks, label } }, { calls, why }) {
    const ids = String(disks).split(" ");
    return {
      title: calls.onDisks(ids.length),
      words: calls.copies(ids),
      // The leader gives a lease its id, so a grant's entry says more than its request.
      claims: String(label).startsWith("grant") ? [] : [{ is: "committed", who, entry: String(label) }],
      why: why.cause,
    };
  },
  "call-confirmed": ({ name }, { calls }) => ({
    title: calls.confirmed(name),
    words: calls.noEntry,
  }),
  "call-told": ({ name, figures, figures: { revision, index } }, { calls, why }) => ({
    title: index === null ? calls.answers(name) : calls.answersWith(name, "OK"),
    words: revision ? calls.revision(revision) : undefined,
    like: like(figures),
    why: why.cause,
  }),
  "call-told-else": ({ name }, { calls, why }) => ({
    title: calls.answersWith(name, "FAILURE"),
    words: calls.failureBranch,
    like: ["transaction-lock"],
    why: why.cause,
  }),
  "call-refused": ({ name, figures: { error, outcome } }, { calls, why }) => ({
    title: calls.error(name, error),
    words: outcome === "unknown" ? calls.mayCommit : undefined,
    why: why.cause,
  }),
  "call-lost": ({ figures: { member } }, { calls }) => ({
    title: calls.lost(member),
    words: calls.outcomeUnknown,
  }),
  "call-given-up": (_scene, { calls }) => ({
    title: calls.givenUp,
    words: calls.outcomeUnknown,
    like: ["minority"],
  }),
  "etcd-lease-expired": ({ sentence }, { calls, why }) => ({
    title: calls.leaseExpires,
    words: sentence(),
    like: ["lease-and-leader"],
    why: why.cause,
  }),
};
