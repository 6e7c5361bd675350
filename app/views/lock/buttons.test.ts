import { expect, it } from "vitest";
import { type LabClientView, linkKey, type ProcessId, type ResourceView } from "../../../engine/index.ts";
import { etcdMirror, labClientView } from "../../playback/store/testing.ts";
import { clientAction } from "./client-action.ts";
import { chooseFencing, toggleFencing } from "./fence-commands.ts";
import { LOCK_MESSAGES } from "../stage/lock/messages.ts";

const A = "c1" as ProcessId;
const N2 = "n2" as ProcessId;
const OWN_LINK = { from: N2, to: A };
const OTHER_LINK = { from: N2, to: "c2" as ProcessId };
const FILE = { id: "file", fenced: false } as ResourceView;

it.each<[LabClientView["liveness"], string, (typeof OWN_LINK)[], object]>([
  ["running", "Pause", [OTHER_LINK], { type: "pause", process: A }],
  ["running", "Heal", [OWN_LINK, OTHER_LINK], { type: "mend", links: [OWN_LINK] }],
  ["paused", "Resume", [OWN_LINK], { type: "resume", process: A }],
  ["crashed", "Restart", [OWN_LINK], { type: "restart", process: A }],
])("a %s client's card offers %s", (liveness, label, cut, command) => {
  const view = etcdMirror({}, { cuts: new Set(cut.map(linkKey)) });
  expect(clientAction(labClientView(A, { liveness }), view, LOCK_MESSAGES.en)).toEqual({ label, command });
});

it.each([
  ["off", false, false],
  ["writes", true, false],
  ["reads", true, true],
])("the fencing “%s” checks writes: %s, and reads: %s", (fencing, on, reads) => {
  expect(chooseFencing(FILE, fencing)).toEqual({ type: "fence", process: "file", on, reads });
});

it.each([false, true])("the fencing switch flips from %s", (fenced) => {
  expect(toggleFencing({ ...FILE, fenced })).toEqual({ type: "fence", process: "file", on: !fenced });
});
