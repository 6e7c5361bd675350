import { expect, it } from "vitest";
import { completions } from "./complete.ts";

it("Tab completes commands, subcommands and flags", () => {
  expect(completions("me")).toEqual(["member"]);
  expect(completions("lease ")).toEqual(["grant", "keep-alive", "list", "revoke", "timetolive"]);
  expect(completions("get a --pr")).toEqual(["--prefix", "--print-value-only"]);
});

it("Tab offers only what the selected release supports", () => {
  const both = (text: string) => [completions(text, "3.7.4"), completions(text, "3.4.23")];
  expect(both("snapshot ")).toEqual([["save"], ["restore", "save", "status"]]);
  expect(both("get a --cou")).toEqual([["--count-only"], []]);
  expect(both("etcdu")).toEqual([["etcdutl"], []]);
  expect(completions("etcdutl snapshot restore --b", "3.7.4")).toEqual(["--bump-revision="]);
});
