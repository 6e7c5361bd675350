/** Every lock program stops waiting at its `limit`, and leaves nothing behind. */
import { describe, expect, it } from "vitest";
import { enLabNotes } from "../../app/i18n/en-lab-notes.ts";
import { listingOf } from "../../app/views/live/panels/code/listings.ts";
import { SECOND } from "../base/units.ts";
import { DECLARED } from "./catalog.ts";
import { A, at, B, C, labOf, SERVERS, who } from "./cases/parts.ts";
import type { LabCase } from "./case.ts";
import { runLabCase } from "../verify/lab-case.ts";

const WAITS = ["not-started", "acquiring", "waiting"];
const LOCKS = DECLARED.filter(({ fields }) => fields.includes("limit")).map(
  ({ lock, variant }) => [lock.id, variant] as const,
);
/** The client's last request may still be in flight when the limit expires. */
const ANSWER = 0.6;

describe("a client that waits at most 3 s while another works for 20 s", () => {
  it.each(LOCKS)("with %s %s has given up by then, or wrongly believes that it holds the lock", (system, variant) => {
    const params = { ttl: 30 * SECOND, work: 20 * SECOND, beatFirst: SECOND, beatEvery: 5 * SECOND, limit: 3 * SECOND };
    const lab = labOf(system, variant, [who(0), who(1), who(2, { limit: null, work: SECOND })], params);
    const story: LabCase = { id: "limit", lab, seed: 5, steps: [], endsAt: 4 + ANSWER, expect: [] };
    const { view } = runLabCase(story);
    const state = view.clients.find(({ id }) => id === B)?.state;
    expect(WAITS).not.toContain(state);
    // The published ZooKeeper program ignores the result of its wait.
    expect(state === "working").toBe(system === "zookeeper" && variant === "published");
    const later = runLabCase({ ...story, endsAt: 40 }).view;
    // The published etcd program keeps renewing the key that it abandoned (story abandoned-published).
    const leaves = system === "etcd-fair" && variant.startsWith("published") ? [B, C] : [];
    expect(later.queue.map(({ client }) => client)).toEqual(leaves);
  });
});

describe("a holder that is partitioned before it releases the lock", () => {
  const cases = [
    ["etcd-txn", "retry", "times out after 10 s", 10],
    ["etcd-mutex", "3.5", "times out after 10 s", 20],
    ["redis-token", "published", "times out after 500 ms", 0.5],
  ] as const;
  it.each(cases)("with %s %s waits for an answer as long as its listing says", (system, variant, listed, waits) => {
    const lab = labOf(system, variant, [who(0)], { ttl: 60 * SECOND, work: 5 * SECOND, beatFirst: null });
    const cut = { type: "partition", groups: [[A], [...SERVERS]] } as const;
    const ends = { type: "state", client: A, within: [5 + waits, 5 + waits + 0.1], state: "done" } as const;
    const story: LabCase = { id: "cut-off", lab, seed: 5, steps: [at(3, cut)], endsAt: 40, expect: [ends] };
    expect(runLabCase(story).problems).toEqual([]);
    const notes = listingOf(`${system}-${variant}`, "pseudo").flatMap((line) => line.notes);
    const texts = Object.entries(enLabNotes).filter(([key]) => notes.includes(key.replace("lab.note.", "")));
    expect(texts.join()).toContain(listed);
  });
});
