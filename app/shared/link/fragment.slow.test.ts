import { deflateRawSync } from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { PACKED_BYTES_MAX, readFragment, unpackFragment } from "./fragment.ts";
import { inflate } from "./inflate.ts";

const BODY = JSON.stringify({ v: 7, seed: 42, config: { members: 5 }, commands: [{ n: 3, at: 9, command: "…" }] });
const LINK = `s=1.${deflateRawSync(Buffer.from(BODY)).toString("base64url")}`;
const MIDDLE = Math.floor(LINK.length / 2);
const WHOLE = { form: "1", engine: 7, recipe: 1, run: true, link: LINK };

describe("a link in surrounding text", () => {
  it.each([
    ["an address", `https://example.org/lab/?speed=1#${LINK}`],
    ["a full stop behind it", `#${LINK}.`],
    ["brackets of a mail", `<https://example.org/#${LINK}>`],
    ["Markdown", `[a run](https://example.org/#${LINK})`],
    ["Markdown's stress", `__https://example.org/#${LINK}__`],
    ["a comma, and the sentence", `See https://example.org/#${LINK}, where n5 leads.`],
    ["Chinese text", `请看 https://example.org/#${LINK}。这里有两个领导者`],
    ["the same, as an address has it", `#${encodeURIComponent(`${LINK}。这里`).replace("%3D", "=")}`],
    ["a blank behind it", `#${LINK}%20`],
    ["dots", `#${LINK}...`],
    ["an ellipsis", `#${LINK}…`],
    ["quotation marks", `“#${LINK}”`],
    ["HTML", `#x=1&amp;${LINK}&quot;`],
    ["HTML in HTML", `#x=1&amp;amp;${LINK}&amp;y=2`],
    ["other parameters before it", `#lang=zh-CN&${LINK}`],
    ["other parameters behind it", `#${LINK}&lang=zh-CN`],
    ["an equals sign in percent", `#${LINK.replace("=", "%3D")}`],
    ["the same in lower case", `#${LINK.replace("=", "%3d")}`],
    ["percent of a percent", `#${LINK.replace("=", "%253D")}`],
    ["a whole fragment in percent", `%23${encodeURIComponent(LINK)}`],
    ["hyphens in percent", `#${LINK.replaceAll("-", "%2D").replaceAll("_", "%5F").replace(".", "%2E")}`],
    ["two number signs", `##${LINK}`],
    ["letters without width", `\u{feff}#\u200b${LINK.slice(0, MIDDLE)}\u200b\u00ad${LINK.slice(MIDDLE)}\u2060`],
    ["the same in percent", `#%E2%80%8B${LINK}%EF%BB%BF`],
    ["letters of full width", `＃ｓ＝１．${LINK.slice(4)}`],
    ["a full stop of an input method", `#${LINK.replace(".", "。")}`],
    ["a mail's source", `#${LINK.replace("=", "=3D").slice(0, MIDDLE)}=\r\n${LINK.replace("=", "=3D").slice(MIDDLE)}`],
    ["a line break", `#${LINK.slice(0, MIDDLE)}\n${LINK.slice(MIDDLE)}`],
    ["soft wraps of an editor", `#${LINK.slice(0, 20)}\r\n    ${LINK.slice(20, 40)}\r\n    ${LINK.slice(40)}`],
    ["lines that a mail quotes", `> > #${LINK.slice(0, MIDDLE)}\n> > ${LINK.slice(MIDDLE)}\n> > and so on`],
    ["a terminal's frame", `│ #${LINK.slice(0, MIDDLE)} │\n│ ${LINK.slice(MIDDLE)} │`],
    ["a blank where a line was broken", `#${LINK.slice(0, MIDDLE)}%20${LINK.slice(MIDDLE)}`],
    ["two of them: the first", `#${LINK} or #s=1.${LINK.slice(4)}`],
    ["a cut one before it", `https://example.org/#${LINK.slice(0, 30)}… (https://example.org/#${LINK})`],
    ["to be told anew", `#retold&${LINK}`],
  ])("%s", (_, text) => {
    expect(readFragment(text)).toStrictEqual(WHOLE);
  });

  it.each([".", ">", ")", ",", "。", "%20", "...", "%0D%0A"])("%s anywhere inside it is ignored", (mark) => {
    for (let at = 4; at < LINK.length; at += 1)
      expect(readFragment(`#${LINK.slice(0, at)}${mark}${LINK.slice(at)}`)).toStrictEqual(WHOLE);
  });

  it("ignores any text that follows the link", async () => {
    await fc.assert(
      fc.property(fc.string({ unit: "binary", maxLength: 30 }), (behind) => {
        expect(readFragment(`#${LINK}${behind}`)).toStrictEqual(WHOLE);
      }),
    );
  });
});

describe("an incomplete link", () => {
  it("is reported as truncated at any length, with its engine version if that is readable", () => {
    for (let length = 3; length < LINK.length; length += 1)
      for (const end of ["", "…", "...", ")", "%20and more"]) {
        const text = `#${LINK.slice(0, length)}${end}`;
        expect([text, unpackFragment(text).is]).toStrictEqual([text, "cut"]);
      }
    expect(readFragment(`#${LINK.slice(0, -1)}`)).toMatchObject({ run: false, engine: 7 });
    expect(readFragment("#s=")).toMatchObject({ run: false, engine: null });
  });

  it("is reported as truncated when shortened in the middle", () => {
    expect(unpackFragment(`#${LINK.slice(0, 40)}…${LINK.slice(-20)}`).is).toBe("cut");
  });

  it("is reported as damaged when converted to lower case", () => {
    expect(unpackFragment(`#${LINK.toLowerCase()}`).is).toBe("damaged");
  });

  it("in a later format is recognised as such", () => {
    expect(readFragment("#s=3.abcd")).toMatchObject({ form: "3", engine: null, run: false, link: "s=3.abcd" });
  });

  it("is not forwarded to engine 7's page if that page would reject it", () => {
    const withField = (body: object): string =>
      `#s=1.${deflateRawSync(JSON.stringify({ v: 7, ...body })).toString("base64url")}`;
    for (const body of [{ title: "x" }, { config: { snapshotEntries: 9 } }, { config: { etcd: { authTokenTtl: 1 } } }])
      expect(readFragment(withField(body))).toMatchObject({ engine: 7, run: false });
    expect(readFragment(withField({ config: { etcd: { console: true } } }))).toMatchObject({ engine: 7, run: true });
  });

  it("includes its hash recipe", () => {
    const link = `#s=1.${deflateRawSync('{"v":8,"recipe":2,"title":"x"}').toString("base64url")}`;
    expect(readFragment(link)).toMatchObject({ engine: 8, recipe: 2, run: true });
  });

  it("text that is not a link returns null", () => {
    for (const text of ["", "#", "#chapter-2", "#ss=1.a", "#news=today", "#s=today", "?story=figure-8"])
      expect(readFragment(text)).toBeNull();
  });
});

describe("inflate", () => {
  it("decompresses zlib output of every level, and reports where the stream ends", async () => {
    const text = fc.oneof(fc.string({ unit: "binary", maxLength: 2_000 }), fc.constantFrom("a".repeat(70_000), BODY));
    await fc.assert(
      fc.property(text, fc.integer({ min: 0, max: 9 }), fc.integer({ min: 0, max: 4 }), (given, level, strategy) => {
        const bytes = Buffer.from(given);
        const packed = deflateRawSync(bytes, { level, strategy });
        const { end, bytes: out, read } = inflate(Buffer.concat([packed, Buffer.from("more")]), 1_000_000);
        expect([end, read, Buffer.compare(out, bytes)]).toStrictEqual(["whole", packed.length, 0]);
      }),
    );
  });

  it("handles arbitrary bytes, and never returns more than the limit", async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 300 }), (bytes) => {
        expect(inflate(bytes, 1_000).bytes.length).toBeLessThanOrEqual(1_000);
      }),
      { numRuns: 2_000 },
    );
  });

  it("stops a decompression bomb at the limit", () => {
    const bomb = deflateRawSync(Buffer.alloc(50 * PACKED_BYTES_MAX));
    expect(inflate(bomb, 10_000)).toMatchObject({ end: "too-large" });
  });
});
