import { readdirSync, readFileSync } from "node:fs";
import { transformSync } from "@swc/core";
import { expect, it } from "vitest";

const [TYPESCRIPT, JAVASCRIPT] = ["examples/typescript/guest-list", "examples/javascript/guest-list"];

function withoutTypes(path: string): string {
  const source = readFileSync(path, "utf8").replaceAll('.mts"', '.mjs"');
  return transformSync(source, {
    swcrc: false,
    minify: true,
    jsc: { parser: { syntax: "typescript" }, target: "esnext" },
  }).code;
}

it.each(readdirSync(TYPESCRIPT))("the JavaScript example is %s without its types", (name) => {
  expect(withoutTypes(`${JAVASCRIPT}/${name.replace(".mts", ".mjs")}`)).toBe(withoutTypes(`${TYPESCRIPT}/${name}`));
});
