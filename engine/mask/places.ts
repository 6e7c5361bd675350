/**
 * Finds the places in console input that hold a password, by their syntax. This also covers lines that etcdctl never
 * saw, because the shell refused them or had not reached them.
 */
import { PASSWORD_PROMPT, SHOWN_PASSWORD } from "../systems/etcd/core/shell/printed.ts";
import { URL_PASSWORD } from "./passwords.ts";
import { EXPANSION, textOf, type TypedCommand, type Word } from "./words.ts";

/**
 * `password` is one whole. `login` is `NAME:PASSWORD`, or only a name. `input` may reach a command's standard input, and
 * is masked only if it is known to be a password.
 */
type Role = "password" | "login" | "input";

export interface Places {
  readonly passwords: Word[];
  readonly inputs: Word[];
}

/** People mistype flags, and articles turn their dashes into other dashes. */
const DASHES = "[-‐-―−－]{1,2}";
const PASSWORD_FLAG = new RegExp(
  `^${DASHES}(?!no-)(?:[a-z-]{0,20}(?:pas{1,3}(?:w[a-z]{0,4})?|pwd|jwt-token))(?:=|$)`,
  "i",
);
const LOGIN_FLAG = new RegExp(`^${DASHES}(?:u|(?:dest-)?use?r(?:name)?)(?:=|$)`, "i");
/** Every other flag of `user add` and `user passwd` has a value. */
const SWITCH = /=|^--(?:interactive|no-password|debug|hex|insecure-[a-z-]+)$/;
const ASSIGNMENT = /^(?:--env=)?([A-Za-z_]\w*)=/;
const PASSWORD_VARIABLE = /passw|(?:^|_)pass$|jwt_token$/i;
const JSON_PASSWORD = /"password"\s*:\s*"([^"]+)"/dgi;
const OTHER_PROMPT = /^(?:(?:new|enter|retype|repeat|confirm|old|current) ){1,3}password[:：](.*)$/i;
/** `user add` and `user passwd`, and what people type in their place. */
const USER_COMMAND =
  /^(?:use?rs? (?:add|create|new|passw\w*|update)|(?:add|create) use?r|auth login|useradd|adduser|login)$/;
const CURLY_QUOTES = /[“”„‟«»＂‘’‚‛＇]/;

export function placesIn(commands: readonly TypedCommand[], lines: readonly Word[]): Places {
  const finder = new Finder(commands);
  for (const [i, command] of commands.entries()) finder.scan(command, commands.slice(i + 1, i + 3));
  for (const line of lines) {
    const text = textOf(line);
    const shown = (PASSWORD_PROMPT.exec(text.trim()) ?? OTHER_PROMPT.exec(text.trim()))?.[1]?.trim() ?? "";
    // The console takes a shown password only if it begins with a letter, and masking must not change that.
    const password = shown.replace(/^[!@$%^&#]+/, "");
    const at = text.lastIndexOf(password);
    if (SHOWN_PASSWORD.test(password)) finder.places.passwords.push(line.slice(at, at + password.length));
  }
  return finder.places;
}

class Finder {
  readonly places: Places = { passwords: [], inputs: [] };
  /** Every value that each variable is given. */
  readonly #values = new Map<string, Word[]>();
  readonly #followed = new Set<string>();

  constructor(commands: readonly TypedCommand[]) {
    for (const [name, value] of commands.flatMap(assignmentsIn)) {
      if (!this.#values.has(name)) this.#values.set(name, []);
      this.#values.get(name)?.push(value);
    }
    for (const name of this.#values.keys()) {
      if (name === "ETCDCTL_USER") this.#follow(name, "login");
      else if (PASSWORD_VARIABLE.test(name) && !/(?:file|path)$/i.test(name)) this.#follow(name, "password");
    }
  }

  /** @param next the commands after it, which may be answers to its prompts */
  scan(command: TypedCommand, next: readonly TypedCommand[]): void {
    const { words } = command;
    const texts = words.map(textOf);
    for (const [i, word] of words.entries()) {
      const text = texts[i] as string;
      const role = PASSWORD_FLAG.test(text) ? "password" : LOGIN_FLAG.test(text) ? "login" : null;
      if (role !== null) this.#add(text.includes("=") ? word.slice(text.indexOf("=") + 1) : words[i + 1], role);
      // A space after the colon parts a password from its user. A command's name has only lowercase letters.
      if (role === "login" && texts[i + 1]?.endsWith(":") && !/^[a-z-]*$/.test(texts[i + 2] ?? ""))
        this.#add(words[i + 2], "password");
      for (const match of [...text.matchAll(URL_PASSWORD), ...text.matchAll(JSON_PASSWORD)])
        this.#add(word.slice(...(match.indices?.[1] ?? [0, 0])), "password");
    }
    for (const word of [...printedBy(command), ...hereStrings(words)]) this.#add(word, "input");
    const [user, ...others] = operandsOfUserCommand(words, texts);
    if (user === undefined) return;
    this.#add(user, "login");
    // etcdctl refuses `user add NAME PASSWORD`, but people try it.
    if (others.length === 1) this.#add(others[0], "password");
    const piped = [...(command.input ? printedBy(command.input) : []), ...hereStrings(words)];
    for (const line of piped.flatMap(linesOf)) if (!/^%[sb]$/.test(textOf(line))) this.#add(line, "password");
    const [answer, again] = next.map((one) => (one.words.length === 1 ? one.words[0] : undefined));
    if (answer && again && textOf(answer) === textOf(again)) this.places.passwords.push(answer, again);
  }

  #add(word: Word | undefined, role: Role): void {
    if (word === undefined) return;
    // Docker's `--user 1000:1000` names a user and a group.
    if (role === "login" && /^\d+:\d+$/.test(textOf(word))) return;
    const colon = word.findIndex(({ char }) => char === ":");
    if (role === "login" && colon >= 0) return this.#add(word.slice(colon + 1), "password");
    for (const { variable, inner } of word) {
      if (variable === undefined) continue;
      this.#follow(variable, role);
      this.#add(inner, role);
    }
    if (role === "input") this.places.inputs.push(word);
    if (role === "password") this.places.passwords.push(...literalsOf(word), ...this.#unsetNamesIn(word));
  }

  #follow(variable: string, role: Role): void {
    if (this.#followed.has(`${role} ${variable}`)) return;
    this.#followed.add(`${role} ${variable}`);
    for (const value of this.#values.get(variable) ?? []) this.#add(value, role);
  }

  /** In an unquoted `pa$word`, the shell sees a variable where the user meant the rest of the password. */
  #unsetNamesIn(word: Word): Word[] {
    if (literalsOf(word).length === 0) return [];
    return word.flatMap(({ variable = "", from, to }) => {
      if (variable === "" || this.#values.has(variable) || to - from !== variable.length + 1) return [];
      return [variable.split("").map((char, i) => ({ char, from: from + 1 + i, to: from + 2 + i }))];
    });
  }
}

/** Also with spaces around the `=`, which the shell refuses. */
function assignmentsIn({ words }: TypedCommand): (readonly [name: string, value: Word])[] {
  const texts = words.map(textOf);
  return words.flatMap((word, i) => {
    const [prefix, name = ""] = ASSIGNMENT.exec(texts[i] ?? "") ?? [];
    if (prefix !== undefined) return [[name, word.slice(prefix.length)] as const];
    const value = texts[i + 1] === "=" ? words[i + 2] : undefined;
    return value === undefined ? [] : [[texts[i] ?? "", value] as const];
  });
}

/** The operands of `user add` or `user passwd`, without flags and redirections. */
function operandsOfUserCommand(words: readonly Word[], texts: readonly string[]): Word[] {
  const isValue = (i: number): boolean => /^[-<>]/.test(texts[i - 1] ?? "") && !SWITCH.test(texts[i - 1] ?? "");
  const plain = [...texts.keys()].filter((i) => !/^[-<>]|^[12]$/.test(texts[i] ?? "") && !isValue(i));
  const comment = plain.findIndex((i) => i > 0 && texts[i]?.startsWith("#"));
  const names = plain.slice(0, comment < 0 ? undefined : comment).map((i) => texts[i] ?? "");
  const end = names.findIndex((name, k) => USER_COMMAND.test(name) || USER_COMMAND.test(`${names[k - 1]} ${name}`));
  // In `put login alice`, it is a key.
  if (end < 0 || names.slice(0, end).some((name) => /^(?:put|get|del|watch|lock|elect|role)$/.test(name))) return [];
  return plain.slice(end + 1, names.length).map((i) => words[i] as Word);
}

function printedBy({ words }: TypedCommand): Word[] {
  const texts = words.map(textOf);
  const at = texts.findIndex((text) => /^(?:echo|printf|yes)$/.test(text));
  const end = texts.findIndex((text) => /^[<>]+$/.test(text));
  return at < 0 ? [] : words.slice(at + 1, end < 0 ? undefined : end).filter((word) => !/^-[neE]+$/.test(textOf(word)));
}

const hereStrings = (words: readonly Word[]): Word[] => words.filter((_, i) => textOf(words[i - 1] ?? []) === "<<<");

/** `printf` and `echo -e` turn `\n` into the end of a line. */
export const linesOf = (word: Word): Word[] => partsOf(word, /\\n|\n/g);

/** Curly quotes stay, because the shell refuses them. */
function literalsOf(word: Word): Word[] {
  const edges = new RegExp(`${EXPANSION}|^${CURLY_QUOTES.source}|${CURLY_QUOTES.source}$`, "g");
  return partsOf(word, edges);
}

/** The parts between the matches, without empty ones. */
export function partsOf(word: Word, separator: RegExp): Word[] {
  const parts: Word[] = [];
  let from = 0;
  for (const { index, 0: match } of textOf(word).matchAll(separator)) {
    parts.push(word.slice(from, index));
    from = index + match.length;
  }
  return [...parts, word.slice(from)].filter((part) => part.length > 0);
}
