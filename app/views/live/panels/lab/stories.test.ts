/** Every story and comparison has strings in both languages, and every story can be stored in a link. */
import * as v from "valibot";
import { describe, expect, it } from "vitest";
import { COMPARISONS, LAB_CASES, labRunConfig } from "../../../../../engine/api/lock-labs.ts";
import { DECLARED, isLock, LAB_SYSTEMS } from "../../../../../engine/labs/catalog.ts";
import { FOUND as EN } from "../../../../../engine/labs/generated/en.ts";
import { FOUND as ZH } from "../../../../../engine/labs/generated/zh.ts";
import { en } from "../../../../i18n/en.ts";
import { zh } from "../../../../i18n/zh.ts";
import { CommandSchema } from "../../../../../engine/index.ts";
import { ConfigSchema } from "../../../../shared/link/schema.ts";

const storyKeys = LAB_CASES.flatMap(({ id }) => [`labstory.${id}`, `labstory.${id}.about`]);

describe.each([
  ["English", en, EN],
  ["Chinese", zh, ZH],
] as const)("lock story strings, in %s", (_language, dictionary, folders) => {
  const keys = Object.keys(dictionary);
  it("each story has a name and a description", () => {
    expect(keys.filter((key) => key.startsWith("labstory.")).toSorted()).toEqual(storyKeys.toSorted());
  });
  it("each comparison has a name", () => {
    const named = new Set(keys);
    expect(COMPARISONS.filter(({ id }) => !named.has(`lab.compare.${id}`))).toEqual([]);
  });
  it("each lab system has a name, a summary, a duty, and a text for whether it is a lock", () => {
    const needed = LAB_SYSTEMS.flatMap((id) => [
      `lab.system.${id}`,
      `lab.system.${id}.about`,
      `lab.duty.${id}`,
      isLock(id) ? `lock.ordered.${id}` : `lock.none.${id}`,
    ]);
    expect(needed.filter((key) => !keys.includes(key))).toEqual([]);
  });
  it("each variant of a program has a name", () => {
    const needed = DECLARED.filter(({ variant }) => !keys.includes(`lab.variant.${variant}`)).map(
      ({ lock, variant }) => `lab.variant.${lock.id}.${variant}`,
    );
    expect(needed.filter((key) => !keys.includes(key))).toEqual([]);
  });
  it("no string in a lock's folder is shadowed by another with the same key", () => {
    for (const words of Object.values(folders)) expect(dictionary).toMatchObject(words);
  });
});

describe("a story's contents", () => {
  it("every lab and command can be stored in a link", () => {
    for (const { id, lab, steps } of LAB_CASES) {
      expect([id, v.safeParse(ConfigSchema, labRunConfig(lab)).issues]).toEqual([id, undefined]);
      const refused = steps.filter(
        ({ action }) => action.do === "command" && !v.safeParse(CommandSchema, action.command).success,
      );
      expect([id, refused]).toEqual([id, []]);
    }
  });
});
