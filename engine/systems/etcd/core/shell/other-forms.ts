/** Forms that the parser can read, but that would get another result here than in bash. Each is refused by name. */
import { fieldsOf, textOf } from "./expand.ts";
import { type Files, HOME } from "./files.ts";
import { type Job, partsOf, pipeOf, Refused, unsupported } from "./job.ts";
import { literal, type SimpleCommand, type Word } from "./syntax.ts";
import type { Values } from "./values.ts";

const OTHER_BUILTINS = /^(?:read|declare|typeset|local|readonly|let|mapfile|readarray|eval|trap|shopt|return)$/;

/** Checks a pipeline before any of its commands runs. */
export function refuseOtherSyntax(job: Job): void {
  if (job.subshell !== undefined && job.steps[job.step]?.isBackground) throw unsupported("sh -c '… &', $(… &)");
  for (const simple of pipeOf(job)) {
    const [first = []] = simple.words;
    const name = literal(first) ?? "";
    if (name === "[" || name === "test") throw new Refused("compound-skipped", { sign: name });
    if (OTHER_BUILTINS.test(name)) throw unsupported(name);
    if (name === "exec" && job.step < job.steps.length - 1) throw unsupported("exec");
    if (simple.assigned.some(([variable]) => variable === "IFS")) throw unsupported("IFS=");
    const [assignment] = /^\w+(?:\+|\[[^\]]*\])=/.exec(unquoted(first)) ?? [];
    if (assignment !== undefined) throw unsupported(assignment);
    for (const word of [...simple.words, ...fileNamesOf(simple)]) refuseBraces(word);
    if (simple.redirections.some((one) => "text" in one && unquoted(one.text).includes(":~")))
      throw unsupported("<<< …:~");
    refuseOtherOrder(simple);
  }
}

/** The word with a space for each part that is quoted or expanded. */
const unquoted = (word: Word): string =>
  word.map((part) => (part.type === "text" && !part.quoted ? part.text : " ")).join("");

const fileNamesOf = ({ redirections }: SimpleCommand): readonly Word[] =>
  redirections.flatMap((one) => ("name" in one ? [one.name] : []));

function refuseBraces(word: Word): void {
  const text = unquoted(word);
  const braced = text.includes("{") ? text.slice(text.indexOf("{"), text.lastIndexOf("}") + 1) : "";
  if (/,|\.\./.test(braced)) throw new Refused("braces", { sign: braced.replaceAll(/ +/g, "…") });
}

function refuseOtherOrder(simple: SimpleCommand): void {
  const targets = simple.redirections.map(({ to }) => to);
  const joinedAt = targets.indexOf("stderr-as-stdout");
  if (joinedAt >= 0 && targets.includes("stdout", joinedAt)) throw unsupported("2>&1 >FILE");
  if (targets.indexOf("stdin") !== targets.lastIndexOf("stdin")) throw unsupported("<FILE <FILE");
  if (simple.words.length === 0 && targets.includes("stdin")) throw unsupported("$(<FILE)");
  const parts = partsOf(simple);
  const substitutionAt = parts.findIndex(({ type }) => type === "command");
  const codeAt = parts.findLastIndex((part) => part.type === "variable" && part.name === "?");
  if (substitutionAt >= 0 && codeAt > substitutionAt) throw unsupported("$(…) $?");
}

/** Checks a command whose values are known. */
export function refuseOtherFiles(simple: SimpleCommand, values: Values, files: Files): void {
  const valueOf = values.read;
  const words = literal(simple.words[0] ?? []) === "export" ? [] : simple.words;
  for (const word of [...words, ...fileNamesOf(simple)]) refuseWildcards(word, values, files);
  const seen = new Set<string>();
  for (const word of fileNamesOf(simple)) {
    const name = textOf(word, valueOf);
    if (name === "/dev/null") continue;
    const isOneFile = fieldsOf(word, valueOf)[0] === name && !files.hasFolder(name) && !name.endsWith("/");
    if (!isOneFile || name.startsWith("/dev/")) throw new Refused("redirection", { name });
    if (seen.has(name)) throw unsupported(`>${name} 2>${name}`);
    seen.add(name);
  }
}

/** As in bash, a pattern that matches no file stays as it is. This compares only its fixed start and end. */
function refuseWildcards(word: Word, { read, spend }: Values, files: Files): void {
  if (!word.some((part) => !part.quoted && /[*?[]/.test(textOf([part], read)))) return;
  for (const pattern of fieldsOf(word, read)) {
    if (!/[*?\]]/.test(pattern)) continue;
    const paths = files
      .checkpoint()
      .flatMap(([path]) => (path.startsWith("/") ? path : [path, `./${path}`, `${HOME}/${path}`]));
    // Every pattern is compared with every path, so many of both would hang the page.
    spend(paths.reduce((sum, path) => sum + path.length, 0));
    const fixed = pattern.split(/[*?[\]]/);
    const depth = pattern.split("/").length;
    const matches = (path: string): boolean =>
      path !== "" && path.startsWith(fixed[0] ?? "") && path.endsWith(fixed.at(-1) ?? "");
    if (paths.some((path) => matches(path.split("/", depth).join("/"))))
      throw new Refused("wildcard", { sign: pattern });
  }
}
