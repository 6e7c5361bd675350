import { expect, it } from "vitest";
import { type Reading, readListFile } from "./code-pages.ts";
import { BYTES_MAX } from "./list.ts";

const LINK = ",https://school.test/#s=1.abc\r\n";
const inBytes = (name: string): Buffer => Buffer.from(name + LINK, "latin1");
const read = (...parts: (string | Buffer)[]) => readListFile(new Blob(parts as BlobPart[]));
const readingsOf = async (...parts: (string | Buffer)[]) =>
  ((await read(...parts)) as { readings: Reading[] }).readings;

it("a Unicode file needs no choice", async () => {
  const text = `张三\uFFFD${LINK}`;
  for (const file of [text, Buffer.from(`\uFEFF${text}`, "utf16le")]) expect(await read(file)).toEqual({ text });
});

it.each([
  ["Windows-1252", "Emre K\xfc\xe7\xfck \x8aafa\x92", "Emre Küçük Šafa’"],
  ["Windows-1250", "\xa3ukasz", "Łukasz"],
  ["Windows-1251", "\xc8\xe2\xe0\xed", "Иван"],
  ["GBK", "\xd5\xc5\xc8\xfd", "张三"],
  ["Big5", "\xb3\x5c\xa4\xe5", "許文"],
  ["Shift-JIS", "\x8e\x52\x93\x63", "山田"],
  ["EUC-KR", "\xb1\xe8", "김"],
  ["Macintosh", "M\x9fller", "Müller"],
])("offers %s with the names that depend on it", async (codePage, bytes, name) => {
  const text = `Ann${LINK}${name}${LINK}`;
  expect(await readingsOf(inBytes("Ann"), inBytes(bytes))).toContainEqual({
    codePage,
    isMixed: false,
    text,
    samples: [name],
  });
});

it.each(["", "\uFEFF"])("a stray Windows-1252 name need not garble a UTF-8 list (%#)", async (mark) => {
  const utf8 = `Zoë${LINK}张三${LINK}`;
  expect((await readingsOf(mark + utf8, inBytes("René")))[0]).toEqual({
    codePage: "Windows-1252",
    isMixed: true,
    text: `${utf8}René${LINK}`,
    samples: ["René", "Zoë", "张三"],
  });
});

it("shows a late name if two code pages agree on all the others", async () => {
  const alike = Array.from({ length: 40 }, (_, i) => inBytes(`José ${i}`));
  const readings = await readingsOf(...alike, inBytes("Dvo\xf8\xe1k"));
  const lastOf = (name: string) => readings.find(({ codePage }) => codePage === name)?.samples.at(-1);
  expect(["Windows-1252", "Windows-1250"].map(lastOf)).toEqual(["Dvoøák", "Dvořák"]);
});

it("shows other words if every name is ASCII", async () => {
  expect((await readingsOf(inBytes("Ann,très bien")))[0]?.samples).toEqual(["très"]);
});

it("refuses UTF-16 without a mark, and a large file without reading it", async () => {
  expect(await read(Buffer.from(`Ann${LINK}`, "utf16le"))).toEqual({ problem: "not-text" });
  expect(await readListFile({ size: BYTES_MAX + 1 } as Blob)).toEqual({ problem: "too-large" });
});
