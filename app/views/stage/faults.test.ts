import { expect, it } from "vitest";
import { linkKey, type ProcessId, type ProcessLiveness } from "../../../engine/index.ts";
import { buttonOn, clickOn, commandFor, linksIn, offersFor } from "./faults.ts";

const A = "c1" as ProcessId;
const N2 = "n2" as ProcessId;
const OWN_LINK = { from: N2, to: A };
const OTHER_LINK = { from: N2, to: "c2" as ProcessId };

const target = (liveness: ProcessLiveness, ...cut: (typeof OWN_LINK)[]) => ({
  id: A,
  liveness,
  links: linksIn(new Set(cut.map(linkKey)), A, [N2]),
});

it.each<[ProcessLiveness, string]>([
  ["running", "crash"],
  ["paused", "resume"],
  ["crashed", "restart"],
  ["panicked", "restart"],
])("a click on a %s member is a %s", (liveness, type) => {
  expect(clickOn({ id: N2, liveness }).command).toEqual({ type, process: N2 });
});

it.each<[ProcessLiveness, (typeof OWN_LINK)[], object]>([
  ["running", [OTHER_LINK], { type: "pause", process: A }],
  ["running", [OWN_LINK, OTHER_LINK], { type: "mend", links: [OWN_LINK] }],
  ["paused", [OWN_LINK], { type: "resume", process: A }],
  ["crashed", [OWN_LINK], { type: "restart", process: A }],
])("the button of a %s client with the cuts %j", (liveness, cut, command) => {
  expect(buttonOn(target(liveness, ...cut)).command).toEqual(command);
});

it("a link that is cut one way can be both cut and reconnected", () => {
  expect(offersFor(target("running", OWN_LINK), "isolate", "reconnect").map(({ command }) => command)).toEqual([
    { type: "cut", links: [{ from: A, to: N2 }] },
    { type: "mend", links: [OWN_LINK] },
  ]);
});

it("a process that is down can be neither crashed, paused nor held back", () => {
  expect(commandFor({ ...target("crashed"), isHeld: false }, "crash", "pause", "resume", "holdBack")).toBeNull();
});
