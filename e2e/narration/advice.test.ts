/** Advice that readers may copy must come with its conditions, in both languages. */
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { present } from "../../engine/index.ts";
import * as redissonEn from "../../engine/labs/locks/redisson/en.ts";
import * as redissonZh from "../../engine/labs/locks/redisson/zh.ts";
import { NARRATED_STORIES } from "../../engine/story/catalog.ts";
import { chapterOf, type Localized } from "../../engine/replay.ts";
import { languagesFor, listingOf } from "../../app/views/panels/code/listings.ts";

/** The words of the chapter that tells this future, or of the first chapter. */
function chapterText(id: string, future?: string): Localized {
  const { script } = present(
    NARRATED_STORIES.find((story) => story.id === id),
    id,
  );
  const first = script.scenes.findIndex((scene) => scene.branch === future);
  expect(first).not.toBe(-1);
  const words = chapterOf(script, first)
    .flatMap((index) => script.scenes.slice(index, index + 1))
    .map((scene) => scene.text);
  return [words.map(([english]) => english).join(" "), words.map(([, chinese]) => chinese).join("")];
}

function expectMatch([english, chinese]: Localized, inEnglish: RegExp, inChinese: RegExp): void {
  expect(english).toMatch(inEnglish);
  expect(chinese).toMatch(inChinese);
}

const docOf = (name: string): string =>
  readFileSync(new URL(`../../docs/reference/${name}.md`, import.meta.url), "utf8");

describe("Redisson", () => {
  it("keeps its replica check off after the replica returns", () => {
    const staysOff = /(?:stays|remains) off[^.]*returns/;
    expectMatch(chapterText("redisson-replica", "alone"), staysOff, /恢复[^。]*不会[^。]*开启/);
    expect(docOf("redis")).toMatch(staysOff);
    for (const key of ["lab.note.redisson-replicas", "labstory.redisson-failover-no-replica.about"] as const)
      expectMatch([redissonEn.EN[key], redissonZh.ZH[key]], /ever after|not turn it on again/, /不再/);
  });

  it("logs a failed renewal, but does not interrupt the holder", () => {
    const text = chapterText("redisson-watchdog");
    expectMatch(text, /renewal[^.]*\blog/, /续约失败[^。]*日志/);
    expectMatch(text, /(?:nothing|not) interrupt/, /不会被打断/);
    expect(text[0]).not.toMatch(/no warning/i);
  });
});

describe("a PostgreSQL row lock with a token", () => {
  it("is described with the token check and the retry", () => {
    const [english, chinese] = chapterText("postgres-row-lock", "fenced");
    expect(english).toMatch(/commit.*AND token =.*(?:starts over|retries)/);
    expect(chinese).toMatch(/提交.*AND token =.*(?:从头再来|重试)/);
  });

  it.each(languagesFor("pg-row-mended"))("obtains the token first, and locks only at that token, in %s", (language) => {
    const code = listingOf("pg-row-mended", language).map(({ text }) => text);
    expect(code.join("\n")).toMatch(
      /RETURNING token.*(?:BEGIN|BeginTx|setAutoCommit\(false\)).*SELECT [^\n]* AND token = \S+ FOR UPDATE/s,
    );
  });
});

it("a majority commits only an entry of the leader's own term", () => {
  const [english, chinese] = chapterText("minority");
  const promises = english.split(". ").filter((sentence) => /for good|permanent/.test(sentence));
  expect(promises).not.toEqual([]);
  for (const sentence of promises) expect(sentence).toMatch(/(?:own|current) term/);
  expect(chinese).toMatch(/(?:本|当前)任期[^。]*多数派/);
});

it("synchronous replication needs an uncancelled wait, and a promoted replica that confirmed", () => {
  const [cancelled, promoted] = [/cancel[^.]*success/, /only if the promoted replica[^.]*confirmed/];
  const text = chapterText("postgres-lock-table", "synchronous");
  expectMatch(text, cancelled, /取消[^。]*成功/);
  expectMatch(text, promoted, /提升的副本[^。]*确认/);
  expect(docOf("postgres")).toMatch(cancelled);
  expect(docOf("postgres")).toMatch(promoted);
});
