/** Checks that components keep their strings beside them, and that those strings are translated. */
import { readdirSync, readFileSync } from "node:fs";
import { type ESTree, parseSync, Visitor } from "vite";
import { describe, expect, it } from "vitest";
import { en } from "./en.ts";

const SOURCES = readdirSync("app", { recursive: true, encoding: "utf8" })
  .filter((name) => /(?<!\.test)\.tsx?$/.test(name) && !name.startsWith("i18n"))
  .map((name) => ({ name, source: readFileSync(`app/${name}`, "utf8") }));

describe("a literal dictionary key", () => {
  /** The engine's codes that a component may name, so that it uses the same words as the run's events. */
  const ENGINE_CODE =
    /^(?:command\.[\w-]+|role\.leader|flight\.snapshot|entry\.place|lock\.standing\.holder|lock\.state\.waiting)$/;
  const literalKeys = (source: string, dictionary: object): string[] =>
    (source.match(/(?<=["'`])[\w.-]+(?=["'`])/g) ?? []).filter(
      (key) => Object.hasOwn(dictionary, key) && !ENGINE_CODE.test(key),
    );

  it("is in no component", () => {
    const found = SOURCES.flatMap(({ name, source }) => literalKeys(source, en).map((key) => `${name}: ${key}`));
    expect(found, "Declare these strings beside their components, with defineMessages").toEqual([]);
  });

  it.each(['text("panel.title")', "find(`panel.title`)", 'const key = down ? "command.restart" : "panel.title";'])(
    "is found in %s",
    (planted) => {
      expect(literalKeys(planted, { ...en, "panel.title": "Title" })).toEqual(["panel.title"]);
    },
  );
});

/** The English and Chinese tables of a file, written as `{ en, zh }` or as the constants `EN` and `ZH`. */
function tablesIn(name: string, source: string): Map<string, ESTree.Node> {
  const tables = new Map<string, ESTree.Node>();
  const add = (id: ESTree.Node, value: ESTree.Node | null): void => {
    if (id.type === "Identifier" && value?.type === "ObjectExpression") tables.set(id.name.toLowerCase(), value);
  };
  new Visitor({
    Property: ({ key, value }) => add(key, value),
    VariableDeclarator: ({ id, init }) => add(id, init),
  }).visit(parseSync(name, source).program);
  return tables;
}

/** Lists the Chinese messages that repeat the English, or that use fewer parameters, which the compiler allows. */
function translationProblems(name: string, source: string): string[] {
  const codeOf = ({ start, end }: ESTree.Node): string => source.slice(start, end);
  const entriesOf = ({ properties }: ESTree.ObjectExpression): Map<string, ESTree.Node> =>
    new Map(properties.flatMap((entry) => (entry.type === "Property" ? [[codeOf(entry.key), entry.value]] : [])));
  // Chinese has no plural forms, so it may do without a count that the English does not print.
  const usedParams = ({ params, body }: ESTree.ArrowFunctionExpression): number =>
    params
      .map(codeOf)
      .filter((param) => (/^count\b/.test(param) ? /count(?! ===)/.test(codeOf(body)) : !param.startsWith("_"))).length;
  const hasWords = (code: string): boolean => /^["`].*[a-z]{2}/i.test(code.replaceAll(/\$\{.*?\}/g, ""));

  function compare(key: string, english?: ESTree.Node, chinese?: ESTree.Node): string[] {
    if (english === undefined || chinese === undefined) return [];
    if (english.type === "ObjectExpression" && chinese.type === "ObjectExpression") {
      const translations = entriesOf(chinese);
      return [...entriesOf(english)].flatMap(([inner, value]) => compare(inner, value, translations.get(inner)));
    }
    if (english.type === "ArrowFunctionExpression" && chinese.type === "ArrowFunctionExpression") {
      if (usedParams(chinese) < usedParams(english)) return [`${key} drops a parameter`];
      return compare(key, english.body, chinese.body);
    }
    return codeOf(english) === codeOf(chinese) && hasWords(codeOf(english)) ? [codeOf(english).slice(1, -1)] : [];
  }
  const tables = tablesIn(name, source);
  return compare(name, tables.get("en"), tables.get("zh"));
}

describe("a Chinese message", () => {
  /** Names that both languages share. */
  const SHARED = new Set([
    ..."Alt Enter Shift Tab Go Java TypeScript Kubernetes Lockstep PostgreSQL Raft Redis ZooKeeper etcd".split(" "),
    ..."AppendEntries, TTL, WAL, gRPC, holderIdentity, znode, revision, create revision, revision ${revision}, rev ${revision}, token ${token}, lockstep explore".split(
      ", ",
    ),
  ]);

  it("is translated, and uses every parameter", () => {
    const files = SOURCES.filter(({ source }) => source.includes("defineMessages("));
    const problems = files.flatMap(({ name, source }) => translationProblems(name, source));
    expect(new Set(problems)).toEqual(SHARED);
  });

  it("is reported otherwise", () => {
    const planted = 'defineMessages({ en: { a: "Play", b: (n) => `term ${n}` }, zh: { a: "Play", b: () => "任期" } })';
    expect(translationProblems("planted.ts", planted)).toEqual(["Play", "b drops a parameter"]);
  });
});
