import { describe, expect, it } from "vitest";
import { highlightLines } from "./highlight.ts";

const GO = `resp, err := kv.Put(ctx, "/lock/<id>", "")\nif err != nil { /* a\nb */ return }`;

describe("highlighted code", () => {
  it("keeps every character on its line, including those that HTML escapes", () => {
    const lines = highlightLines(GO, "go").map((tokens) => tokens.map(({ text }) => text).join(""));
    expect(lines.join("\n")).toBe(GO);
  });

  it("recognises keywords, strings and multi-line comments", () => {
    const lines = highlightLines(GO, "go");
    expect(lines[0]).toContainEqual({ text: '"/lock/<id>"', kind: "string" });
    expect(lines[1]).toContainEqual({ text: "if", kind: "keyword" });
    expect(lines[2]?.[0]).toEqual({ text: "b */", kind: "comment" });
  });

  it("is left unchanged for an unknown language", () => {
    expect(highlightLines("a\nb", "unknown")).toEqual([[{ text: "a", kind: null }], [{ text: "b", kind: null }]]);
  });
});
