import { expect, it } from "vitest";
import { aliasesOf, backgroundOf } from "./case-search-text.ts";

it("a case's aliases are its link labels, its rule and its comparisons, each once", () => {
  const script = { cases: { "second-vote": ["Plum", "李子"] } } as const;
  expect(aliasesOf("second-vote", [script, script, {}])).toEqual([
    "Plum",
    "李子",
    "Forget the vote on restart",
    "重启后忘记投票",
  ]);
  expect(aliasesOf("lost-reply-redis", [script])).toEqual(["The response is lost", "回复丢失"]);
});

it("a case's background describes its rule or its lock", () => {
  const program = { lock: "pg-row", variant: "autocommit", system: "postgres" } as const;
  expect(backgroundOf({ id: "second-vote", program: null }).join()).toContain("persists its vote");
  expect(backgroundOf({ id: "pg-row-no-begin", program }).join()).toContain("until its transaction ends");
});
