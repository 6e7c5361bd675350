import { expect, it } from "vitest";
import type { ConsoleView, ProcessId } from "../../../../engine/index.ts";
import { endpointChoice, NO_CHOICE, recentTerminals } from "./terminals.ts";

const idsIn = (text: string) => text.split(" ") as ProcessId[];
const clicked = (ids: string, active: string) => ({ ids: idsIn(ids), active: active as ProcessId });

it.each([
  ["one unused terminal", [undefined], NO_CHOICE, "t1"],
  ["the latest commands", [5, 9, undefined, 7], NO_CHOICE, "t2 t4"],
  ["a click on an older terminal", [5, 9, 7], clicked("t1 t2 t3", "t2"), "t1 t2"],
  ["a command in the clicked terminal", [10, 9, 7], clicked("t1 t3", "t2"), "t1 t3"],
  ["a paste that has moved on", [5, 9, 10], clicked("t1 t2", "t2"), "t3 t2"],
  ["a rewind to before the clicked terminal", [5, 9], clicked("t3 t2", "t2"), "t2 t1"],
])("the terminals that are shown after %s", (_, lastCommands, chosen, expected) => {
  const all = lastCommands.map((lastCommand, i) => ({ id: `t${i + 1}`, lastCommand }) as ConsoleView);
  const { choice, recent } = recentTerminals(all, chosen);
  expect(recent).toEqual(idsIn(expected));
  expect(recentTerminals(all, choice).choice).toBe(choice);
});

it.each([
  [undefined, "all", []],
  ["n1:2379,n2:2379", "all", []],
  ["n2:2379", "n2:2379", []],
  ["http://n2:2379", "http://n2:2379", ["http://n2:2379"]],
  ["", "127.0.0.1:2379", ["127.0.0.1:2379"]],
])("with the endpoints %j, the menu says %s", (endpoints, shown, more) => {
  const { value, options } = endpointChoice({ endpoints } as ConsoleView, idsIn("n1 n2"), "all");
  expect(options.find((option) => option.value === value)?.text).toBe(shown);
  expect(options.map(({ text }) => text)).toEqual(["all", "n1:2379", "n2:2379", ...more]);
});
