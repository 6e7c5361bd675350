import { expect, it } from "vitest";
import { labOf, who } from "../../../engine/labs/cases/parts.ts";
import { cluster } from "../../../engine/run/cases/case.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { recordReplay } from "../../../engine/story/record-replay.ts";
import { ETCD } from "../../../engine/story/scripts/etcd/parts.ts";
import { labPlot } from "../../../engine/story/scripts/locks/parts.ts";
import { changeOfView, shownView, viewsOf } from "./caption-view.ts";
import { subjectIn } from "./first-draft.ts";

const SPECS = {
  raft: cluster(1, {}),
  etcd: ETCD.spec,
  fair: labPlot(labOf("etcd-fair", "mended", [who(0)]), 1).spec,
  redlock: labPlot(labOf("redlock", "published", [who(0)], {}, { servers: 5 }), 1).spec,
};
const CAPTION = { at: 0, heading: "" };

const replayOf = (name: keyof typeof SPECS) =>
  recordReplay(ALL_SYSTEMS, { spec: SPECS[name], startsAt: 0, steps: [], endsAt: 0.01 });

it.each([
  ["raft", ["stack"]],
  ["etcd", ["stack"]],
  ["fair", ["lock", "stack", "clients"]],
  ["redlock", ["lock"]],
] as const)("the %s run offers the views %j", (name, views) => {
  const replay = replayOf(name);
  const subject = subjectIn({ spec: SPECS[name], startsAt: 0, steps: [], endsAt: 0.01 }, replay);
  expect(viewsOf(replay, subject)).toEqual(views);
});

it.each([
  ["lock", "stack", ["lock", "stack"], "lock"],
  [undefined, "stack", ["lock", "stack"], "stack"],
  [undefined, undefined, ["stack"], "stack"],
  ["servers", undefined, ["lock", "stack"], "stack"],
  ["servers", undefined, ["lock"], "lock"],
  [undefined, undefined, [], "lock"],
] as const)("a caption with %s in a story with %s and the views %j shows %s", (own, show, views, expected) => {
  expect(shownView({ ...CAPTION, show: own }, { show }, views)).toBe(expected);
});

it.each([
  ["n2", "stack", "n2"],
  ["lock", "stack", "lock"],
  ["file", "stack", "file"],
  ["keys", "lock", undefined],
  ["keys", "clients", "keys"],
  ["logs", "clients", undefined],
  [undefined, "servers", undefined],
  ["n2", "figure", undefined],
] as const)("the highlight %s, after a change to %s, is %s", (highlight, show, kept) => {
  expect(changeOfView(replayOf("fair"), { ...CAPTION, highlight }, show)).toStrictEqual({ show, highlight: kept });
});
