import { expect, it } from "vitest";
import { jsonErrorIn } from "./json-syntax.ts";
import { rngFor } from "./rng.ts";

function parses(text: string) {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

const VALID = '{\n  "a": [1, -2.5e+3, true, null, {}],\n  "b\\u00e9\\n": {"c": [], "d": false}\n}';

it.each([
  ['{\n  "a": 1,\n}', 3, 1],
  ['{"a": [1 2]}', 1, 10],
  ['{\n"a": "b\nc"}', 2, 8],
  ["{\n  'a': 1}", 2, 3],
  ['{"a": “b”}', 1, 7],
  ['{"a": 1}}', 1, 9],
  ['{"a": "\\x"}', 1, 8],
])("%j is wrong at line %i, column %i", (text, line, column) => {
  expect(jsonErrorIn(text)).toMatchObject({ line, column, isCut: false });
});

it.each([
  ['{"a": 1,\r\n}', "trailing-comma"],
  ['{"a": [1, ]}', "trailing-comma"],
  ['{"a": 1, // one\n}', "comment"],
  ["/* ours */ {}", "comment"],
  ["{}\n# end", "comment"],
  ["Here it is:\n```json\n{}\n```", "fence"],
  ["{}\n```", "fence"],
  ['{"a": “b”}', "quotes"],
  ['{"a": "// ``` ,"]', undefined],
  ['{"a": }', undefined],
])("the mistake in %j is: %s", (text, mistake) => expect(jsonErrorIn(text)).toHaveProperty("mistake", mistake));

it("every beginning of a document is cut, and not wrong", () => {
  for (let length = 0; length < VALID.length; length += 1)
    expect(jsonErrorIn(VALID.slice(0, length))?.isCut, VALID.slice(0, length)).toBe(true);
});

it("agrees with JSON.parse about edited documents, and takes any depth", () => {
  const rng = rngFor(1, "json");
  for (let i = 0; i < 3_000; i += 1) {
    const at = rng.below(VALID.length);
    const text = VALID.slice(0, at) + ' \n{}[]",:\\0-.eu'.charAt(rng.below(16)) + VALID.slice(at + rng.below(2));
    expect(jsonErrorIn(text) === null, text).toBe(parses(text));
  }
  expect(jsonErrorIn("[".repeat(1e6) + "]".repeat(1e6))).toBeNull();
});
