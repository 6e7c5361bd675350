/** Tests the listing format on small files. The real listings are tested in app/views/live/panels/code. */
import { describe, expect, it } from "vitest";
import { shownLines } from "./lines.ts";
import { listingIn, variantsIn } from "./listings.ts";

describe("marks", () => {
  it.each(["//@", "// @", "#@"])("%s names steps and notes, and is not shown", (mark) => {
    expect(shownLines(`put() // why ${mark} put !late ask\n`)).toEqual([
      { text: "put() // why", steps: ["put", "ask"], notes: ["late"] },
    ]);
  });
  it("hide boilerplate and its indentation, and leave a here-document intact", () => {
    const source = "f() {\n  #@ [show]\n  a <<E\nE\n    b ${#@}\n  #@ [hide]\n}\n#@ [show]\nc\n";
    expect(shownLines(source).map(({ text }) => text)).toEqual(["a <<E", "E", "  b ${#@}", "c"]);
  });
});

describe("a variant that is a diff", () => {
  const FILES = {
    "x/programs.json": '{ "p": { "variant": "new", "against": "old" } }',
    "x/old/listing.txt": "a\nb\na\nc\n",
    "x/between.diff": "--- old/listing.txt\n@@\n-b\n+B\n",
  };
  const shown = (diff: string): string =>
    listingIn({ ...FILES, "x/new.diff": diff }, "p", "pseudo")
      .map(({ text, differs }) => (differs ? `*${text}` : text))
      .join(" ");

  it.each([
    ["changes the place that its context names", "Why.\n\n--- old/listing.txt\n@@\n-a\n+d\n c\n\n", "a b *d c"],
    ["may rest on another diff", "--- between/listing.txt\n@@\n c\n+d\n", "a *B a c *d"],
    ["may change nothing in a language", "--- old/listing.txt\n--- old/listing.go\n@@\n-b\n", "a b a c"],
    ["may have Windows' line ends", "--- old/listing.txt\r\n@@\r\n-b\r\n", "a a c"],
    [
      "may come from diff -ru",
      "--- old/listing.txt\t2020\n+++ new/listing.txt\n@@ -9 +9,0 @@\n-b\ndiff -ru a b\n--- old/listing.go\n",
      "a a c",
    ],
  ])("%s", (_rule, diff, lines) => {
    expect(shown(diff)).toBe(lines);
  });

  it.each([
    ["fits nowhere", "--- old/listing.txt\n@@\n-z\n", "x/new.diff: old/listing.txt has these lines 0 times"],
    ["fits twice", "--- old/listing.txt\n@@\n-a\n", "2 times, not once:\na"],
    ["has a line without a sign", "--- old/listing.txt\n@@\nb\n", "must begin with a blank"],
    ["lacks the language", "--- old/listing.go\n", "neither new/listing.txt nor a new.diff"],
    ["rests on itself", "--- new/listing.txt\n", "rests on itself"],
  ])("is refused when it %s", (_rule, diff, error) => {
    expect(() => shown(diff)).toThrow(error);
  });
});

it("two folders that name the same program are refused", () => {
  const index = '{ "p": { "variant": "v" } }';
  expect(() => variantsIn({ "x/programs.json": index, "y/programs.json": index })).toThrow("another folder has p");
});
