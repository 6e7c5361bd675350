import { readdirSync, readFileSync } from "node:fs";
import { beforeAll, describe, expect, it } from "vitest";
import type { DictionaryEntry, TextKey } from "./dictionary.ts";
import { en } from "./en.ts";
import { pickLang } from "./lang.ts";
import { type Language, languageOf, loadLang } from "./language.ts";
import { zh } from "./zh.ts";

const forms = (entry: DictionaryEntry): readonly string[] =>
  typeof entry === "string" ? [entry] : Object.values(entry);
const names = (entry: DictionaryEntry): readonly string[] =>
  [...new Set(forms(entry).flatMap((form) => [...form.matchAll(/\{(\w+)\}/gu)].map((match) => match[1] ?? "")))].sort();

describe("the dictionaries", () => {
  it("have the same keys", () => {
    expect(Object.keys(zh).sort()).toEqual(Object.keys(en).sort());
  });
  it("use the same placeholders in each message", () => {
    for (const key of Object.keys(en) as TextKey[]) {
      const wanted = names(en[key]).filter((name) => name !== "count" || names(zh[key]).includes("count"));
      expect([key, names(zh[key])]).toEqual([key, wanted]);
    }
  });
  it("leave nothing untranslated", () => {
    // Numbers and the names of server settings need no translation.
    const wordless = (entry: DictionaryEntry): boolean =>
      !/[a-z]/iu.test((forms(entry)[0] ?? "").replaceAll(/\{\w+\}|\w+_\w+/gu, ""));
    for (const key of Object.keys(en) as TextKey[]) {
      if (key === "cluster.timing.etcd" || wordless(en[key])) continue;
      expect.soft([key, forms(zh[key])[0]]).not.toEqual([key, forms(en[key])[0]]);
    }
  });
});

it("no source file has a Chinese word that the glossary rules out", () => {
  const [, table = ""] = readFileSync("docs/reference/glossary.md", "utf8").split("## Chinese translations");
  const avoided = table
    .split("\n")
    .flatMap((row) => row.split("|")[3]?.trim().split(", ") ?? [])
    .filter((word) => /^\p{Script=Han}+$/u.test(word));
  expect(avoided).toContain("令牌");
  const files = ["app", "engine"]
    .flatMap((top) => readdirSync(top, { recursive: true, encoding: "utf8" }).map((name) => `${top}/${name}`))
    .filter((file) => /(?<!\.test)\.tsx?$|challenges.*\.json$/.test(file))
    // The search must know the words that readers type, and it never shows them.
    .filter((file) => !/learn.search.(vocabulary|keywords)\.ts$/.test(file));
  const pattern = new RegExp(avoided.join("|"), "gu");
  expect(
    files.flatMap((file) => (readFileSync(file, "utf8").match(pattern) ?? []).map((word) => `${file}: ${word}`)),
  ).toEqual([]);
});

beforeAll(async () => {
  await loadLang("en");
  await loadLang("zh-CN");
});

describe("a message", () => {
  let english: Language;
  beforeAll(() => {
    english = languageOf("en");
  });

  it("has its placeholders filled in", () => {
    const params = { process: "n1", leader: "n3", term: 4 };
    expect(english.text("note.leader-known", params)).toBe("n1 now follows n3 in term 4.");
    expect(languageOf("zh-CN").text("note.leader-known", params)).toBe("n1 在任期 4 跟随 n3。");
  });
  it("uses the plural form that matches the count", () => {
    const appended = (count: number): string => english.text("note.appended", { process: "n1", index: 5, count });
    expect(appended(1)).toBe("n1 appends 1 entry at index 5.");
    expect(appended(3)).toBe("n1 appends 3 entries, up to index 5.");
  });
  it("for a note includes the reason, with each entry's term and index spelled out", () => {
    const params = { process: "n3", for: "n2", term: 4, rule: "log-up-to-date", theirs: "2/9", ours: "3/7" };
    expect(english.translateText("note", "vote-refused", params)).toBe(
      "n3 refuses to vote for n2 in term 4: the candidate's log ends at term 2, index 9, behind the voter's at term 3, index 7 (§5.4.1).",
    );
  });
  it("says “nothing” where a log has no entry", () => {
    const params = { process: "n6", from: "n5", index: 1, rule: "log-matching", prev: "1/1", ours: "0/1" };
    expect(english.translateText("note", "append-refused", params)).toContain("there its log has nothing (§5.3)");
  });
  it("falls back to the plain wording when parameters are missing", () => {
    expect(english.translateText("note", "voted", { process: "n1", for: "n2", term: 3 })).toBe(
      "n1 votes for n2 in term 3.",
    );
    expect(
      english.translateText("note", "vote-refused", {
        process: "n1",
        for: "n2",
        term: 3,
        rule: "one-vote-a-term",
        vote: null,
      }),
    ).toContain("it has already voted, or knows a leader");
  });
  it("falls back to its name when the dictionary has no entry for it", () => {
    expect(english.translateText("note", "levitated", { process: "n1" })).toBe("n1: levitated");
    expect(english.translateText("note", "levitated", {})).toBe("levitated");
    expect(english.translateText("rule", "gravity", {})).toBe("gravity");
    expect(languageOf("zh-CN").translateText("refusal", "gravity", {})).toContain("gravity");
  });
});

describe("number formatting", () => {
  it("formats times as seconds and milliseconds", () => {
    expect(languageOf("en").seconds(9_412_000)).toBe("9.412 s");
    expect(languageOf("en").millis(150_000)).toBe("150 ms");
  });
  it("formats probabilities as percentages", () => {
    expect(languageOf("en").percent(5_000)).toBe("0.5%");
  });
});

describe("the language", () => {
  it("is the first preferred language that is supported", () => {
    expect(pickLang([null, "fr", "zh-Hans-SG", "en"])).toBe("zh-CN");
    expect(pickLang(["auto", "en-GB"])).toBe("en");
    expect(pickLang(["fr"])).toBe("en");
  });
});
