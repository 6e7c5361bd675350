import { expect, it } from "vitest";
import { joinSource } from "../../../../engine/api/lock-labs.ts";
import { excerptsOf } from "./excerpt.ts";

const SOURCE = joinSource({ module: "a {\n\tb {\n\t\tc\n\n\td", driver: "x\ny\n" });

it.each(["\n", "\r\n", "\r"])("numbers, dedents and stays within one file, with %j as the line end", (end) => {
  const excerptAt = excerptsOf(SOURCE.replaceAll("\n", end), 3);
  const rowsAt = (line: number): string[] =>
    excerptAt(line).lines.map(
      ({ number, indent, tokens }) => `${number}|${" ".repeat(indent)}${tokens.map(({ text }) => text).join("")}`,
    );
  expect(rowsAt(1)).toEqual(["1|a {", "2|  b {", "3|    c"]);
  expect(rowsAt(3)).toEqual(["2|b {", "3|  c", "4|"]);
  expect(rowsAt(5)).toEqual(["4|", "5|d"]);
  expect(rowsAt(7)).toEqual(["1|x", "2|y"]);
  expect(excerptAt(7).place).toEqual({ file: "driver", line: 1 });
});
