import { expect, it } from "vitest";
import { withChanged } from "./location.ts";

it.each([
  ["?find&program=redlock&lang=zh", { program: null, find: "none" }, "?find=none&lang=zh"],
  ["?program=redlock&find=none", { program: null, find: "" }, "?find"],
  ["#s=1.a-stop_b&stop=3&hide=a,b", { stop: null }, "#s=1.a-stop_b&hide=a,b"],
  ["", { stop: null }, ""],
])("changes only the named parameters of %j", (text, changes, expected) => {
  expect(withChanged(text, changes)).toBe(expected);
});
