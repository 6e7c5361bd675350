/** Input that tends to make a parser slow: a few pieces of its own syntax, repeated until the text has a given size. */
import { deflateRawSync } from "node:zlib";
import * as fc from "fast-check";
import { DEFAULT_CONFIG } from "../../../engine/run/config.ts";
import type { Parsers } from "./parsers.ts";

/** Parts at odd indexes are repeated. `§` stands for the number of the repetition. */
export type Recipe = readonly string[];

export interface Syntax {
  readonly parser: keyof Parsers;
  readonly pieces: readonly string[];
  /** Text before and after the pieces, which leads the parser deeper. */
  readonly frames: readonly (readonly [before: string, after: string])[];
  readonly encode?: (text: string) => string;
}

/** `␣` stands for a space, and `¶` for a line break. */
const words = (text: string): string[] =>
  text
    .trim()
    .split(/\s+/)
    .map((word) => word.replaceAll("␣", " ").replaceAll("¶", "\n"));
const frames = (text: string): Syntax["frames"] => words(text).map((frame) => frame.split("…") as [string, string]);

const COMMON = words(String.raw`␣ ␣ ¶ ¶ a a§ 1 § 0 " ' \ . , - = ( ) [ ] { } é`);
const SHELL = words(
  String.raw`
  §%␣ $␣ >␣ > # #␣ ! §.␣ -␣ step␣§: a@b:~$␣ [a] PS␣ C:\ ~/ ➜␣␣a␣ λ␣ @ / : ; && || | < <<E¶ E¶ <<< \¶ ^¶ ~~~ ` +
    "` ```" +
    String.raw`
  $a $ a= a§=b␣ $env:a= sudo␣ env␣ export␣ unset␣ sh␣-c␣ docker␣exec␣ echo␣ printf␣ %s cat␣ mkdir␣ sleep␣ true
  >f§␣ >>f␣ etcdctl␣ etcdctl put␣a␣b¶ get␣ lease␣ revoke␣ txn¶ txn␣-i¶ compares:¶ success␣requests␣ failure␣requests:¶
  value("a")␣=␣"b"¶ --a --prefix␣ -w␣ --lease= --endpoints= a:1, “ —
  for␣a␣in␣ do¶ done¶ if␣ then␣ fi¶ a()␣ $1 timeout␣1␣ date␣+ user␣add␣a¶ Password:¶ SUCCESS¶`,
).concat("\u001b[", "\u001b]", "\u0004", "\u200b", "\t");
const SHELL_FRAMES = frames(`… … …¶x a=x¶… etcdctl␣… put␣… put␣a␣"…" echo␣… printf␣… cat␣<<E¶…¶E lease␣revoke␣… txn¶…¶¶¶
  txn␣-i¶compares:¶… get␣a␣--endpoints=… get␣a␣--dial-timeout=… get␣a␣--rev=… watch␣-i¶… sleep␣… etcd␣… member␣add␣a␣--peer-urls=…`);

const RUN = `"v":9,"recipe":2,"seed":1,"config":${JSON.stringify(DEFAULT_CONFIG)},"at":9000000000,"n":900000,"hash":"0123456789abcdef"`;
const CRASH = `{"n":§,"at":§,"command":{"type":"crash","process":"n1"}}`;
const BODY = [
  ...COMMON,
  ...words(String.raw`: \" \u0041 "a": "a§":1, "story" "lockstep" user [], {}, "n§", ["n1"], {"at":§,"heading":"a"},`),
  `${CRASH},`,
  `{"name":"a","after":0,"commands":[],"n":1,"at":1},`,
];
const bodyFrames = (start: string): Syntax["frames"] =>
  frames(String.raw`
    … "commands":[…${CRASH.replaceAll("§", "899999")}] "commands":[],"futures":[…1] "commands":[],"name":"…" "commands":[],…"view":{}
    "commands":[],"story":{"title":"…"} "commands":[],"story":{"captions":[…{"at":8000,"heading":"z"}]}
    "commands":[{"n":1,"at":1,"command":{"type":"console","client":"c1","input":{"do":"line","text":"…"}}}]
    "commands":[{"n":1,"at":1,"command":{"type":"partition","groups":[…["n2"]]}}]
  `).map(([before, after]) => [`{${start}${RUN},${before}`, `${after}}`]);

const CHALLENGE = `"challenge":1,"kind":"break","title":"a","task":"a","faults":1,"start":{"seconds":1},"actions":[{"do":"crash"}],"goals":[{"text":"a","when":{"is":"overlap"}}],"solution":[{"at":0,"do":"crash","on":"n1"}]`;

export const SYNTAXES = {
  "console lines": { parser: "console", pieces: [...COMMON, ...SHELL], frames: SHELL_FRAMES },
  "pasted transcripts": { parser: "transcript", pieces: [...COMMON, ...SHELL], frames: SHELL_FRAMES },
  "passwords in console input": {
    parser: "passwords",
    pieces: [...COMMON, ...SHELL, ...words("--user␣a:b␣ --password␣long-secret-§␣ --password=$a§␣ a://a: $( ${a:-")],
    frames: [...SHELL_FRAMES, ...frames("--user␣… user␣add␣…")],
  },
  "credentials in a program": {
    parser: "credentials",
    pieces: [
      ...COMMON,
      ...words('password: password␣=␣a§; const␣a§␣= "long-secret-§" a://a: @ ` ${ + url token: .auth( //'),
    ],
    frames: frames('… password:… "a://a:…@"'),
  },
  "fault files": {
    parser: "faults",
    pieces: [
      ...COMMON,
      ...words(`at␣§ms,␣crash␣the␣leader␣for␣1s¶ 1s␣later,␣heal¶ 1s␣later,␣resume␣n1¶ heal¶ when␣n1␣is␣down,␣pause␣n2¶
        when␣n2␣is␣paused,␣resume␣n2¶ 1s␣later,␣pause␣the␣caller¶ and␣ key␣a§␣exists␣ and␣n1␣leads␣ n1,␣ n1␣and␣ the␣ not␣
        for␣1s␣ 1s crsh␣ calls␣ drop␣ whenever␣ client␣ * # “ ‘`),
    ],
    frames: frames(
      "… at␣1s,␣heal¶… when␣a␣calls␣Txn,␣heal¶… when␣n1␣runs␣…,␣heal at␣1s,␣crash␣…n2 at␣…,␣heal cut␣…n1␣from␣n2",
    ),
  },
  "member lists": {
    parser: "memberList",
    pieces: [
      ...COMMON,
      ...words('| │ ; started unstarted true false {"members":[ {"name":"a§"}, ]} §,started,a§,b,c,false¶'),
    ],
    frames: frames('… a,␣started,…,false {"members":[…]} |␣started␣|…'),
  },
  SQL: {
    parser: "sql",
    pieces: [
      ...COMMON,
      ...words(`select␣ (select␣ from␣ where␣ not␣ and␣ or␣ in␣( case␣when␣ then␣ end␣ ::int + * || < ; /* */ -- $$ $a$ $§ E' ''
        a, 1, f( join␣t␣on␣ with␣a␣as␣( union␣ values␣(1), array[ interval␣ between␣ like␣ is␣null␣ e @`),
    ],
    frames: frames(
      "… select␣… select␣…1 select␣*␣from␣… insert␣into␣t␣… update␣t␣set␣a=… create␣table␣t␣(…) select␣'…'",
    ),
  },
  Lua: {
    parser: "lua",
    pieces: [
      ...COMMON,
      ...words(`local␣a§␣ local␣ function()␣ end␣ if␣a␣then␣ elseif␣a␣then␣ do␣ return␣ not␣ and␣ .. + ^ # -- --[[ [[ ]] [= ]=
        a=1; a, a. f() :a() 1, 0x e ; while␣a␣do␣ for␣i=1,2␣do␣`),
    ],
    frames: frames(`… return␣… return␣…1 return␣{…} return␣"…" f(…1) a…=1 if␣a␣then␣…end`),
  },
  "text around links": {
    parser: "link",
    pieces: [...COMMON, ...words("s= s=1. #s= & &amp; &#x41; % %41 %25 3D s 。 AAAA _ >␣"), "\u0301", "\u200b"],
    frames: frames("… #s=1.… #s…=1. https://a.example/…#s=1.q1bKU7Iy1lEqAFKGtQA"),
  },
  links: {
    parser: "link",
    pieces: BODY,
    frames: bodyFrames(""),
    encode: (body) => `#s=1.${deflateRawSync(body).toString("base64url")}`,
  },
  "story files": { parser: "file", pieces: BODY, frames: bodyFrames('"lockstep":1,') },
  "challenge files": {
    parser: "challenge",
    pieces: [
      ...COMMON,
      ...words(
        `"a": "a§":1, "a§":{}, {"a": {"is":"overlap"}, {"is":"not","fact": "n1", {on} {"at":0,"do":"crash","on":"n1"},`,
      ),
    ],
    frames:
      frames(`… "title":"…" "start":{"seconds":1,"cluster":{…"members":3}} "start":{"seconds":1,"lock":{…"program":"etcd-txn-retry"}}
      "goals":[{"text":"a","when":{"is":"all","facts":[…{"is":"free"}]}}] "solution":[…{"at":0,"do":"crash","on":"n1"}]
      "actions":[{"do":"a","label":"a","on":["n1","n2"],"command":{"type":"crash","process":"…"}}]`).map(
        ([before, after]) => [`{${CHALLENGE},${before}`, `${after}}`],
      ),
  },
} satisfies Record<string, Syntax>;

export function recipesOf(syntax: Syntax): fc.Arbitrary<Recipe> {
  const some = (minLength: number, maxLength: number): fc.Arbitrary<string> =>
    fc.array(fc.constantFrom(...syntax.pieces), { minLength, maxLength }).map((pieces) => pieces.join(""));
  return fc
    .tuple(fc.constantFrom(...syntax.frames), some(0, 1), some(1, 3), some(0, 1), some(0, 1), some(0, 1))
    .map(([[before, after], head, first, middle, second, tail]) => [
      before + head,
      first,
      middle,
      second,
      tail + after,
    ]);
}

export function textOf(recipe: Recipe, size: number): string {
  const unit = recipe.reduce((sum, part, i) => sum + (i % 2) * part.length, 0);
  const enough = Math.ceil(size / unit);
  // An odd number of quotes ends the parsing early, so all sizes of one recipe need the same parity to be comparable.
  const times = enough + ((enough + unit) % 2);
  const repeated = (part: string): string =>
    Array.from({ length: times }, (_, i) => part.replaceAll("§", String(i + 1))).join("");
  return recipe.map((part, i) => (i % 2 === 0 ? part.replaceAll("§", "1") : repeated(part))).join("");
}
