import { expect, it } from "vitest";
import { decodeText } from "../../engine/index.ts";
import { isGarbledCode } from "./garbled-code.ts";

it.each([
  ["// Jürgen's lock\nset('a');", false],
  ["set('a'); /* by\nHélène */", false],
  ["set('café');", true],
  ['set("redis://café"); // fine', true],
  ["set(`jobs/*\ncafé`);", true],
  ["set(name.replace(/\\/*$/, 'é'));", true],
  ["const clé = 1;", true],
])("in Windows-1252, %j is garbled: %s", (source, isGarbled) => {
  expect(isGarbledCode(decodeText(Buffer.from(source, "latin1")))).toBe(isGarbled);
  expect(isGarbledCode(decodeText(Buffer.from(source)))).toBe(false);
});

it("UTF-16 without a mark is garbled", () => {
  expect(isGarbledCode(decodeText(Buffer.from("// a comment", "utf16le")))).toBe(true);
});
