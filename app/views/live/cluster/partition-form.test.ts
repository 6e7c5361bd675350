import { expect, it } from "vitest";
import { linkKey, type ProcessId } from "../../../../engine/index.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import type { Sides } from "../../../playback/store/sides.ts";
import { etcdMirror, labClientView, labView } from "../../../playback/store/testing.ts";
import { linksOf } from "../../stage/faults.ts";
import { clientsOf, groupsOf, initialSides, partitionCommands, sideOptions, sidesAfterMove } from "./partition-form.ts";

const idsIn = (text: string) => (text.match(/\w+/g) ?? []) as ProcessId[];
const sidesIn = (text: string): Sides => text.split("|").map(idsIn);
const formOf = (sides: string, clients = "c1 c2") => ({
  members: idsIn("n1 n2 n3"),
  clients: idsIn(clients),
  sides: sidesIn(sides),
});

function cutsOf(partition: string): Set<string> {
  const sides = sidesIn(partition);
  const links = sides.flatMap((side, i) => side.flatMap((id) => linksOf(id, sides.slice(i + 1).flat())));
  return new Set(links.map(linkKey));
}

const LAB = labView({ clients: [labClientView("c1"), labClientView("c2")] });
const clientIds = idsIn("c1 c2 c3");

it.each<[string, Mirror, string]>([
  ["a lock's clients", etcdMirror({}, { clientIds, lab: LAB }), "c1 c2"],
  ["etcd's clients", etcdMirror({}, { clientIds }), "c1 c2 c3"],
  [
    "only those with a program, if some have one",
    etcdMirror({ programs: new Map([["c2", {}]]) as never }, { clientIds }),
    "c2",
  ],
  ["no client in the Raft sandbox", etcdMirror({}, { clientIds, etcd: null }), ""],
])("the dialog lists %s", (_, view, clients) => expect(clientsOf(view)).toEqual(idsIn(clients)));

it.each([
  ["n1 n2", "n2", "n2 | n1"],
  ["n1 n2 n3", "n2", "n2 | n1 n3"],
  ["n1 n2 n3 n4", "n2", "n2 | n1 n3 n4"],
  ["n1 n2 n3 n4 n5", "n4", "n1 n4 | n2 n3 n5"],
  ["n1 n2 n3", null, "n1 | n2 n3"],
])("with %s connected and the leader %s, it opens on %s", (members, leader, sides) => {
  const status = { ...etcdMirror().status, leader: leader as ProcessId | null };
  const view = etcdMirror({}, { memberIds: idsIn(members), members: new Map(), status });
  expect(initialSides(view)).toEqual(sidesIn(sides));
});

it.each(["n3 | n1 n2", "n3 c2 | n1 n2 c1", "n3 | n1 n2 c1 | c2", "n1 | n2 | n3 c1"])(
  "during the partition %s, it opens on that partition",
  (sides) => expect(initialSides(etcdMirror({}, { lab: LAB, cuts: cutsOf(sides) }))).toEqual(sidesIn(sides)),
);

it("a client is on a side even if it reaches only some of its members", () => {
  const cuts = new Set([...cutsOf("n3 | n1 n2 c1"), ...cutsOf("n1 | c1")]);
  expect(initialSides(etcdMirror({}, { lab: LAB, cuts }))).toEqual(sidesIn("n3 | n1 n2 c1"));
});

it.each([
  ["n1", "n1 | n2 n3", "", "0 Side 1, 1 Side 2, 2 New side"],
  ["n1", "n1 | n2 | n3", "", "0 Side 1, 1 Side 2, 2 Side 3"],
  ["n1", "n1 | n2 | n3", "c1 c2", "0 Side 1, 1 Side 2, 2 Side 3, 3 New side"],
  ["c2", "n1 | n2 | n3 | c1", "c1 c2", "-1 Reaches every side, 0 Side 1, 1 Side 2, 2 Side 3, 3 Side 4"],
])("the options for %s, given the sides %s and the clients “%s”", (id, sides, clients, expected) => {
  const options = sideOptions(formOf(sides, clients), id as ProcessId, "en");
  expect(options.map(({ value, text }) => `${value} ${text}`).join(", ")).toBe(expected);
});

it.each([
  ["n2", 0, "n1 n2 | n3 c1"],
  ["n1", 1, " | n1 n2 n3 c1"],
  ["n3", 2, "n1 | n2 c1 | n3"],
  ["c2", 0, "n1 c2 | n2 n3 c1"],
  ["c1", -1, "n1 | n2 n3"],
])("moving %s to side %i gives %s", (id, to, sides) => {
  expect(sidesAfterMove(formOf("n1 | n2 n3 c1"), id as ProcessId, to)).toEqual(sidesIn(sides));
});

it("a partition needs two sides that are not empty", () => {
  expect(groupsOf(sidesIn("n1 | | n2 n3"))).toEqual(sidesIn("n1 | n2 n3"));
  expect(groupsOf(sidesIn(" | n1 n2 n3"))).toBeNull();
});

it("a client that is to reach every side is reconnected before the partition", () => {
  const form = formOf("n1 c1 | n2 n3");
  const partition = { type: "partition", groups: form.sides };
  const links = [
    { from: "c2", to: "n3" },
    { from: "n3", to: "c2" },
  ];
  const commandsAfter = (before: string) => partitionCommands(form, form.sides, cutsOf(before));
  expect(commandsAfter("n3 | n1 n2 c1 c2")).toEqual([{ type: "mend", links }, partition]);
  expect(commandsAfter("n3 | n1 n2 c1")).toEqual([partition]);
});
