import { assert, describe, expect, it } from "vitest";
import type { Annotation } from "../../../engine/api/annotate.ts";
import { bodyOf, DEFAULT_CONFIG, LINK_LIMITS, SECOND } from "../../../engine/index.ts";
import { fakeStorage } from "../testing.ts";
import { parseRun, type SharedRun } from "./link.ts";
import { type DraftText, isWrittenHere, SavedDrafts } from "./saved-drafts.ts";

const storage = fakeStorage();

const text = (title: string): DraftText => ({ title, start: 0, end: 1, origin: 0, captions: [] });

function runOf(seed: number, story?: Annotation): SharedRun {
  const run = { spec: { seed, config: DEFAULT_CONFIG }, commands: [], at: SECOND, n: 1, hash: "0".repeat(16), story };
  const parsed = parseRun(bodyOf(run), LINK_LIMITS);
  assert(parsed.ok);
  return parsed.value;
}

function open(run: SharedRun, masked?: SharedRun): SavedDrafts {
  const drafts = new SavedDrafts(run, masked);
  drafts.own();
  return drafts;
}

const titleAt = (run: SharedRun) => new SavedDrafts(run).own()?.title;
const titles = () => new SavedDrafts(runOf(0)).list().map(({ story }) => story.title);

describe("the caption editor's drafts", () => {
  it("stay until they are deleted", () => {
    for (let seed = 1; seed <= 30; seed += 1) open(runOf(seed)).save(text(`Story ${seed}`));
    expect(titleAt(runOf(1))).toBe("Story 1");
    const drafts = open(runOf(1));
    for (const saved of drafts.list()) if (drafts.isOwn(saved)) drafts.remove(saved);
    expect([titleAt(runOf(1)), titles().length]).toEqual([undefined, 29]);
  });

  it("are found from every link that was made of them", () => {
    const first = open(runOf(1));
    first.save(text("One"));
    first.addLink(runOf(1, text("One")));
    open(runOf(1, text("One"))).save(text("Two"));
    expect([titleAt(runOf(1)), first.changed()?.title, titles()]).toEqual(["Two", "Two", ["Two"]]);
  });

  it("are found from a story that was first published without an edit", () => {
    open(runOf(1)).addLink(runOf(1, text("")));
    open(runOf(1, text(""))).save(text("Later"));
    expect(titleAt(runOf(1))).toBe("Later");
  });

  it("keep a text that another tab has written meanwhile", () => {
    const [left, right] = [open(runOf(1)), open(runOf(1))];
    left.save(text("Left"));
    right.save(text("Right"));
    right.save(text("Right again"));
    expect(titles()).toEqual(["Right again", "Left"]);
  });

  it("offer the author's text beside somebody else's story of the same run", () => {
    open(runOf(1)).save(text("Mine"));
    const theirs = new SavedDrafts(runOf(1, text("Theirs")));
    expect([theirs.own(), theirs.list().map((saved) => theirs.related(saved)?.title)]).toEqual([undefined, ["Mine"]]);
    theirs.save(text("Theirs, edited"));
    expect(titleAt(runOf(1))).toBe("Mine");
  });

  it("move from a run with secrets to its masked form, whose spec may differ", () => {
    const [real, masked] = [runOf(1), runOf(2)];
    open(real).save(text("Mine"));
    open(real, masked).addLink(masked);
    expect([titleAt(masked), titleAt(real)]).toEqual(["Mine", "Mine"]);
    expect([real, masked, runOf(3)].map(({ spec }) => isWrittenHere(spec, text("Mine")))).toEqual([true, true, false]);
  });

  it("keep the text of refused fields, and report a full storage", () => {
    const typed = [{ n1: "etcd-frankfurt-1" }];
    const drafts = open(runOf(1));
    expect(drafts.save({ ...text("Mine"), typed })).toBe(true);
    storage.isFull = true;
    expect(drafts.save(text("More"))).toBe(false);
    expect(drafts.own()).toMatchObject({ title: "Mine", typed });
  });
});
