import { deflateRawSync } from "node:zlib";
import { expect, it } from "vitest";
import { linksIn } from "./find-links.ts";
import { headerOf, kindsOf } from "./headings.ts";
import { type List, MEGABYTES_MAX, readList, ROWS_MAX, type Sheet } from "./list.ts";

function linkOf(seed: number): string {
  const answer = Array.from({ length: 40 }, (_, i) => seed * i ** 3);
  return `https://school.test/?challenge=a#s=1.${deflateRawSync(JSON.stringify({ answer })).toString("base64url")}`;
}

const A = linkOf(3);
const B = linkOf(7);
const wrapped = (link: string, prefix = ""): string => link.replaceAll(/.{60}(?=.)/g, `$&\r\n${prefix}`);
const pairsOf = (list: List) =>
  typeof list === "string" ? list : list.entries.map(({ name, link }) => ({ name, link }));
const both = (first: string, second: string) => [
  { name: first, link: A },
  { name: second, link: B },
];

it.each([
  ["commas", `Ann Lee,${A}\n\n,\nBo Wu,${B}`],
  ["a title", `Homework 1, by name;;\nLink;Name;Note\n${A};Ann Lee;late, ill\n${B};Bo Wu;`],
  ["a form", `Timestamp,Username,First name,Last name,Answer\n9:00,al,Ann,Lee,"Here:\n${A}"\n9:01,bw,Bo,Wu,see ${B}`],
  ["no header", `1/2/26 9:00 AM\ta@b.test\tAnn\tLee\t${A}\n1/2/26 9:01 AM\tb@b.test\tBo\tWu\t${B}`],
  ["a stray quotation mark", `Name,Link,Note\nAnn Lee,${A},"late\nBo Wu,${B},`],
  ["lines", `Ann Lee: ${A}\nBo Wu <${B}>`],
  ["names above", `Ann Lee\n${wrapped(A)}\n\nBo Wu\n${B}`],
  ["quoted mail", `> Ann Lee ${wrapped(A, "> ")}\n> Bo Wu ${wrapped(B, "> ")}`],
  ["a wrapped table", `Ann Lee,${wrapped(A)}\nBo Wu,${wrapped(B)}`],
  ["a wrapped address", `Ann Lee ${A.replace("?chall", "$&\n")}\n> Bo Wu ${B.replace("?chall", "$&\n> ")}`],
  ["a title without a header", `Homework 1\nAnn Lee,${A}\nBo Wu,${B}`],
  ["an undivided row", `Name,Link\nAnn Lee,${A}\nBo Wu ${B}`],
  ["an undivided row with a comment", `Ann Lee,${A}\nBo Wu ${B},late`],
  ["names after links", `<${A}> Ann   Lee\r(${B}) Bo Wu`],
  ["one name above and one beside", `Ann Lee\n${A}\nHello\nBo Wu: ${B}`],
])("reads %s", (_, text) => expect(pairsOf(readList(text))).toEqual(both("Ann Lee", "Bo Wu")));

it.each([
  ["an id and an address", "Timestamp,Email Address,Student ID,Comments,Link", "9:00,a@b.test,007,was hard,@", "007"],
  ["an address", "Email,Your thoughts,Link", "a@b.test,Fun,@", "a@b.test"],
  ["a username", "Username,Anything else?,Link", "al7,Fun,@", "al7"],
  ["an empty name", "Comments,Name,ID,Link", "Fun,,007,@", "007"],
  ["an empty name and no id", "Comments,Name,Link", "Fun,,@", ""],
  ["numbered responses", "ID,Start time,Name,Student number,Link,Thoughts", "1,9:00,,007,@,Fun", "007"],
  ["only a comment", "Comments,Link", "Fun,@", ""],
  [
    "a question about a name",
    "What is your name?,Name the bug,Name of the rule,Link",
    "Ann,Split Brain,Quorum,@",
    "Ann",
  ],
  ["Chinese headings", "提交时间,备注,学号,链接", "9:00,很难,2026001,@", "2026001"],
  ["no header and a number", "", "007,was hard,@", "007"],
  ["no header and a comment last", "", "007,@,Fun", "007"],
  ["no header and a comment first", "", "was hard,Ann van Lee,@", "Ann van Lee"],
  ["no header and a full name", "", "Ann Lee,Fun,@", "Ann Lee"],
  ["no header and a Chinese name", "", "2026001,张三,很难,@", "张三"],
  ["no header and no capitals", "", "ann,fun,@", "ann"],
  ["no header and an address", "", "was hard,ann@b-school.test,@", "ann@b-school.test"],
  ["no header and a lettered number", "", "was hard,room 101,101 times,s2026x,@", "s2026x"],
  ["no header and prose about an address", "", "ask a@b.test,a@b.test knows,007,@", "007"],
  ["no header, a time and a gap", "", "12:30,,@,ann", "ann"],
  ["no header and particles", "", "very hard,Ann de la Cruz del,@", "Ann de la Cruz del"],
  ["no header and a long title", "", "It Was Far Too Hard Today,Ann Lee,@", "Ann Lee"],
  ["no header and a distant word", "", "Ann,was hard,Fun,@", "Ann"],
  ["no header and a Chinese sentence", "", "这道题太难了,阿里·木江,@", "阿里·木江"],
  ["no header and a divided Chinese name", "", "张,三,@", "张 三"],
  ["a very long name", "", `${"x".repeat(201)}: @`, "x".repeat(200)],
  ["a line of text", "", "Ann Lee: @ sorry it is late", "Ann Lee"],
])("takes no comment for a name, with %s", (_, header, row, name) => {
  expect(pairsOf(readList(`${header}\n${row.replace(/@(?!b)/, A)}`))).toEqual([{ name, link: A }]);
});

it.each([
  ["Name,Tutor name", "Ann Lee,Dr Wu"],
  ["Coach's name,Student name", "Dr Wu,Ann Lee"],
  ["Name (buddy),Nickname,Full name", "Bo,Annie,Ann Lee"],
  ["Coach first name,Coach last name,First name,Surname", "Dr,Wu,Ann,Lee"],
  ["Teacher name,Pupil first name,Pupil last name,Coach name", "Dr Wu,Ann,Lee,Bo"],
  ["First name,Last name (as in your passport),School name", "Ann,Lee,Hill"],
  ["Name,Name as in the register", ",Ann Lee"],
  ["Prénom,Nom de famille,Nom du tuteur", "Ann,Lee,Wu"],
  ["Vorname,Nachname,Betreuername", "Ann,Lee,Wu"],
  ["组长姓名,姓名,导师姓名", "Bo,Ann Lee,Wu"],
])("takes only the student's name from %s", (header, row) => {
  expect(pairsOf(readList(`${header},Link\n${row},${A}`))).toEqual([{ name: "Ann Lee", link: A }]);
});

it.each(["\n", " ", ", ", ""])("reads bare links with %j between them", (between) => {
  expect(pairsOf(readList(wrapped(A) + between + wrapped(B)))).toEqual(both("", ""));
});

it.each([";", "\t", " "])("keeps a name's comma before %j", (between) => {
  expect(pairsOf(readList(`Lee, Ann${between}${A}\nWu, Bo${between}${B}`))).toEqual(both("Lee, Ann", "Wu, Bo"));
});

it.each([",", " "])("keeps the rows with no link and a truncated one, with %j", (between) => {
  const entries = [{ name: "Cy", link: "" }, { name: "Di", link: A.slice(0, 80) }, ...both("Ann", "Bo")];
  expect(pairsOf(readList(entries.map(({ name, link }) => name + between + link).join("\n")))).toEqual(entries);
});

it.each([
  [`Hello\n${A}\n${B}\nThanks`, both("", "")],
  [
    `Ann,${A.slice(0, 80)}\n${A.slice(80, 120)}\nBo,${B}`,
    [
      { name: "Ann", link: A.slice(0, 120) },
      { name: "Bo", link: B },
    ],
  ],
  [`Ann (late) ${A}`, [{ name: "Ann (late)", link: A }]],
])("tells prose from names, and names from the rest of a link (%#)", (text, pairs) => {
  expect(pairsOf(readList(text))).toEqual(pairs);
});

it.each([
  ["see s=12.abc", ["s=12.abc"]],
  ["x%23s%3D1.abc and s=3D1.abc", ["x%23s%3D1.abc", "s=3D1.abc"]],
  ["http://a.test/http://b.test/", ["http://a.test/"]],
  [`https://a.test/ ${A} ${A}`, [A]],
])("finds the links in %s", (text, links) => expect(linksIn(text)).toEqual(links));

it.each([
  ["other", "Note,Remarks,Comentarios,Name a fault,备注,File name"],
  ["name", "Name1,Apellido,Name of the student"],
  ["id", "Student No,StudentNumber,Roll #"],
  ["class", "Class,Team name"],
  [undefined, "Your link,Namespace,Was it the first"],
])("the headings of the kind %s", (kind, headings) => {
  expect(new Set(kindsOf(headings.split(",")))).toEqual(new Set([kind]));
});

it.each([
  ["ID,Start time,ID", "other,,id"],
  ["ID,Exam start time", "id,"],
  ["ID,Start time (UTC)", "id,"],
  ["Student ID,Start time", "id,"],
  ["ID card,Start time", "id,"],
])("only Microsoft Forms numbers responses: %s", (header, kinds) =>
  expect(kindsOf(header.split(",")).join()).toBe(kinds),
);

it.each([
  ["Email,Work / a,@", "Email,Work"],
  ["Timestamp,Work / a,@", "Timestamp,Work"],
  ["My email,No timestamp / a,@", undefined],
  ["Names, / a,@", undefined],
  ["Links / @", undefined],
  ["a,@ / Name,Link / b,@", undefined],
])("the header of %s is %s", (rows, header) => {
  expect(headerOf(rows.split(" / ").map((row) => row.replace("@", A).split(",")))?.join()).toBe(header);
});

it.each([
  ["Ann,@ / Bo,", []],
  ["Name,Link / Ann,@ / Bo,absent", ["Name", "Link"]],
  ["Name,Link,Mark / Ann,@,", ["Name", "Link", "Mark"]],
  ["Ann @", []],
])("the export repeats a table only if it has more than names and links: %s", (rows, headings) => {
  expect(readList(rows.replaceAll(" / ", "\n").replace("@", A))).toMatchObject({ headings });
});

it("tells namesakes apart by their class, and ignores capitals", () => {
  const { entries } = readList(`Name,Class,Link\nAnn,1a,${A}\nANN,1A,${B}\nAnn,1b,${A}`) as Sheet;
  expect(entries.map(({ student }) => student === entries[0]?.student)).toEqual([true, true, false]);
});

it("refuses a large list", () => {
  const size = MEGABYTES_MAX * 1_000_000 + 1;
  expect(readList("\0".repeat(size))).toBe("too-large");
});

it("refuses too many rows, a workbook, and a list without links", () => {
  const full = `Name,Link\n${`Ann,${A}\n`.repeat(ROWS_MAX)}`;
  expect(pairsOf(readList(full))).toHaveLength(ROWS_MAX);
  expect(readList(`${full}Bo,`)).toBe("too-many");
  expect(readList("PK\x03\x04\0")).toBe("not-text");
  expect(readList("Ann,Bo")).toBe("no-links");
});
