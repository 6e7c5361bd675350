import { beforeAll, describe, expect, it } from "vitest";
import { type LogView, type Note, type ProcessId, RULES, type ViolationView } from "../../../../engine/index.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { describeViolation } from "../../picture/headline/violation.ts";
import { cellState } from "../raft/log-entries.ts";
import { latestNote } from "./note-line.tsx";
import { writeStage } from "./write-results.tsx";

const log = (firstIndex: number, ...terms: readonly number[]): LogView => ({
  firstIndex,
  cells: terms.map((term) => ({ term, kind: "write", label: "x" })),
});

describe("a write's progress on a member", () => {
  const entry = { entry: { term: 2, index: 3 }, fate: "undecided" } as const;
  it("goes from absent through uncommitted and committed to applied", () => {
    expect(writeStage({ ...entry, entry: null }, { commit: 0, applied: 0 }, log(1))).toBe("none");
    expect(writeStage(entry, { commit: 0, applied: 0 }, log(1, 1, 1))).toBe("none");
    expect(writeStage(entry, { commit: 2, applied: 2 }, log(1, 1, 1, 2))).toBe("appended");
    expect(writeStage(entry, { commit: 3, applied: 2 }, log(1, 1, 1, 2))).toBe("committed");
    expect(writeStage(entry, { commit: 3, applied: 3 }, log(1, 1, 1, 2))).toBe("applied");
  });
  it("is lost if an entry of another term has replaced it", () => {
    expect(writeStage(entry, { commit: 3, applied: 3 }, log(1, 1, 1, 3))).toBe("lost");
  });
  it("is applied where the log was compacted only if the write was committed", () => {
    const stages = (["committed", "lost"] as const).map((fate) =>
      writeStage({ ...entry, fate }, { commit: 9, applied: 9 }, log(8, 2, 2)),
    );
    expect(stages).toEqual(["applied", "lost"]);
  });
});

describe("the log's grid", () => {
  it("derives an entry's state from its member's log indexes", () => {
    const marks = { applied: 1, commit: 2, durable: 3 };
    expect([1, 2, 3, 4].map((index) => cellState(marks, index))).toEqual([
      "applied",
      "committed",
      "durable",
      "volatile",
    ]);
  });
});

describe("the “What just happened” list", () => {
  const note = (event: number, what: string, means: Note["means"] = "news"): Note => ({
    event,
    at: event,
    process: null,
    what,
    means,
    figures: {},
  });
  it("shows the latest significant note", () => {
    const notes = [
      note(1, "crashed"),
      note(2, "voted"),
      note(3, "leader-known", "quiet"),
      note(4, "appended", "quiet"),
    ];
    expect(latestNote(notes, true)?.what).toBe("voted");
  });
  it("omits Raft commits unless Raft is the subject", () => {
    const notes = [note(1, "lock-believed"), note(2, "committed")];
    expect(latestNote(notes, false)?.what).toBe("lock-believed");
    expect(latestNote(notes, true)?.what).toBe("committed");
  });
});

describe("a message", () => {
  beforeAll(() => loadLang("en"));
  it("for an invariant violation includes whichever of its fields are present", () => {
    const say = (rule: string, figures: ViolationView["figures"], process: string | null = null): string =>
      describeViolation(languageOf("en"), { rule, event: 1, at: 0, process: process as ProcessId | null, figures });
    expect(say("election-safety", { term: 2, leaders: ["n1", "n3"] })).toBe("term 2 has two leaders, n1, n3.");
    expect(say("leader-completeness", { term: 2, leader: "n3", committed: "1/4" })).toContain("term 1, index 4");
    expect(say("leader-completeness", { term: 2, index: 4, base: 0 }, "n3")).toBe(
      "the log of n3, a leader, lacks an entry that was committed before.",
    );
    for (const rule of Object.keys(RULES)) expect([rule, say(rule, {}, "n1")[0]]).not.toEqual([rule, undefined]);
  });
});
