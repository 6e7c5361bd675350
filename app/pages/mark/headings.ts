/** Recognises a table's header, and what each heading says about its column. */
import { greatest } from "d3-array";
import { hasLink } from "./find-links.ts";

export type Cells = readonly string[];

/** `id`, `account` and `class` tell namesakes apart. `other` is known not to hold names. */
export type ColumnKind = "name" | "id" | "account" | "class" | "link" | "other";

/** The first match decides, so that "Username" and "Name the bug" are not taken for "Name". */
const KINDS: readonly (readonly [ColumnKind, RegExp])[] = [
  [
    "other",
    /[ck]omm?ent|feedback|remar[kq]|bemerk|\bnotes?\b|explain|describe|\b(?:why|how)\b|^name (?:the|an?|any|one) /i,
  ],
  ["other", /备注|评论|评语|留言|说明|感想|心得|反馈|建议/],
  ["link", /^(?:links?|url|answer|lien|enlace)|solution|链接|答案/i],
  ["account", /e-?mail|courriel|correo|user|login|邮箱|用户名|账号/i],
  ["other", /file|course|challenge|assignment|submission|response|name of (?!.*student)/i],
  ["class", /class|group|team|section|班级|小组/i],
  [
    "other",
    /^(?=.*(?:name|nom)).*\b(?:tutor|teacher|instructor|lecturer|supervisor|mentor|marker|partner|parent|ta)(?:s|name)?\b/i,
  ],
  ["other", /(?:导师|教师|老师|助教|家长)的?(?:姓名|名字)/],
  [
    "name",
    /names?(?![a-z])|\b(?:nom|nombre|nome|apellidos?)\b|^(?:student|participant|first|last|学生|姓|名)$|who are you|姓名|名字/i,
  ],
  ["id", /(?:\b|_|student)id\b|identifi|(?:student|roll|candidate).?(?:n[or]\b|number|#)|matri[ck]|学号|学籍号|工号/i],
];
const TIME_HEADING = /^timestamp|提交时间/i;

/** The words of a heading that say only that this is the student's name, or which part of it. */
const NAME_WORDS =
  /(?:student|participant|full|first|last|given|family|middle|sur|fore|vor|nach|familien|names?){1,3}|prénoms?|nom(?:bres?|e)?|apellidos?|completo?|famille|sobrenome|cognome|what|who|is|are|your?|please|enter|of|de|the|and|s/
    .source;
const NOT_AN_OWNER = new RegExp(String.raw`(?<!\p{L})(?:${NAME_WORDS})(?!\p{L})|学生|[你您]的|姓|名字?|\P{L}`, "gu");
/** As in "Last name (as in your passport)". */
const AFTER_PART = /(?<=(?:first|last|given|family|sur) ?name) ?\(.*/;

/** What a name's heading says besides, such as "coach" for "Coach's first name". It is empty for a plain heading. */
export function ownerOf(heading: string): string {
  return heading.toLowerCase().replace(AFTER_PART, "").replaceAll(NOT_AN_OWNER, "");
}

function kindOf(heading: string): ColumnKind | undefined {
  return KINDS.find(([, pattern]) => pattern.test(heading))?.[0];
}

/** Microsoft Forms begins with "ID" and "Start time". That ID numbers the responses, and not the students. */
export function kindsOf(header: Cells): (ColumnKind | undefined)[] {
  const isForm = /^(?:start time|开始时间)$/i.test(header[1] ?? "");
  return header.map((heading, i) => (isForm && i === 0 && /^id$/i.test(heading) ? "other" : kindOf(heading)));
}

/** The words of the other kinds also occur in what students write, so they do not make a row the header. */
function isHeading(cell: string): boolean {
  return ["name", "id", "link"].includes(kindOf(cell) ?? "") || /^e-?mail/i.test(cell) || TIME_HEADING.test(cell);
}

/** The header has a cell above the links. A title does not, and nor does a student without a link. */
export function headerOf(table: readonly Cells[]): Cells | undefined {
  const first = table.findIndex((cells) => cells.some(hasLink));
  const column = table[first]?.findIndex(hasLink) ?? 0;
  const candidates = table
    .slice(0, first)
    .filter((cells) => cells.length > 1 && cells[column] && cells.some(isHeading));
  return greatest(candidates, (cells: Cells) => cells.filter(isHeading).length);
}
