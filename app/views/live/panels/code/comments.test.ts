import { expect, it } from "vitest";
import { LANGUAGES, variantsIn } from "../../../../../engine/labs/listings/listings.ts";
import { CHINESE_COMMENTS } from "./comments-zh.ts";
import { COMMENT, localizeComment } from "./comments.ts";
import { listingId } from "./listing-reader.ts";
import { LISTING_FILES, listingOf } from "./listings.ts";

it("every comment of every listing has a translation, and every translation has a comment", () => {
  const comments = [...variantsIn(LISTING_FILES).keys()]
    .flatMap((program) => [program, listingId({ program, usesCounter: true })])
    .flatMap((listing) => LANGUAGES.flatMap((language) => listingOf(listing, language)))
    .flatMap(({ text }) => COMMENT.exec(text)?.[0] ?? []);
  expect(Object.keys(CHINESE_COMMENTS).toSorted()).toEqual([...new Set(comments)].toSorted());
});

it.each([
  ["  put(name) # no slash", "  put(name) # 少了斜杠"],
  ["catch (E e) { /* close */ }", "catch (E e) { /* 关闭 */ }"],
  ["V=$(jq '.v // 0') # 0: no key yet", "V=$(jq '.v // 0') # 0：键还不存在"],
  ["unlock", "unlock"],
])("only the comment of %s is translated", (line, chinese) => {
  expect([localizeComment(line, "en"), localizeComment(line, "zh-CN")]).toEqual([line, chinese]);
});
