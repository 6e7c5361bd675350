/** Shell variable expansion, word splitting, and removal of wrappers such as `sudo` and `docker exec`. */
import type { SimpleCommand, Word, WordPart } from "./grammar.ts";

export type Variables = Readonly<Record<string, string>>;

/** Thrown for an unset variable, which a real shell would expand to nothing. */
export class UnsetVariable {
  readonly name: string;
  constructor(name: string) {
    this.name = name;
  }
}

type ValueOf = (name: string) => string | null;

/** Expands a word to a single string, without word splitting. */
export function textOf(word: Word, valueOf: ValueOf): string {
  return word.map((part) => valueOfPart(part, valueOf)).join("");
}

/** A `$(…)` has no value until it has run. */
function valueOfPart(part: WordPart, valueOf: ValueOf): string {
  if (part.type !== "variable") return part.type === "text" ? part.text : "";
  const { name, otherwise } = part;
  const value = valueOf(name) ?? otherwise;
  if (value === null) throw new UnsetVariable(name);
  return value;
}

/** Expands variables, splitting unquoted ones at whitespace. */
export function expandWords({ words }: SimpleCommand, valueOf: ValueOf): readonly string[] {
  return words.flatMap((word) => {
    const split: string[] = [];
    let open: string | null = null;
    for (const part of word) {
      if (part.type === "text" || part.quoted) {
        open = (open ?? "") + textOf([part], valueOf);
        continue;
      }
      const [first = "", ...others] = valueOfPart(part, valueOf).split(/\s+/);
      open = (open ?? "") + first;
      for (const other of others) {
        if (open !== "") split.push(open);
        open = other;
      }
    }
    const isQuoted = word.some((part) => part.type === "text" && (part.quoted || part.text !== ""));
    return open === null || (open === "" && !isQuoted) ? split : [...split, open];
  });
}

/** Programs that run another program, for example as another user or in a container. */
export const WRAPPERS: ReadonlySet<string> = new Set(
  "sudo doas env command exec time nohup ssh timeout docker docker-compose podman nerdctl crictl ctr kubectl oc".split(
    " ",
  ),
);

/** Most words have no folder, and the expression would read each of them forwards and back to find that out. */
function lastName(path: string): string {
  const name = path.includes("/") || path.includes("\\") ? path.replace(/^.*[\\/]/, "") : path;
  return name.endsWith(".exe") ? name.slice(0, -".exe".length) : name;
}

/** Strips wrappers. Returns the wrapped program, its arguments, and the variables that the wrappers set. */
export function stripWrappers(words: readonly string[], isTool: (name: string) => boolean) {
  const env: Record<string, string> = {};
  const [first = ""] = words;
  const isMeant = (word: string) => isTool(lastName(word)) || /^(ba|z|da)?sh$/.test(lastName(word));
  const at = WRAPPERS.has(first) ? words.findIndex(isMeant) : 0;
  if (at < 0 && first === "sudo" && words.length > 1) return { name: words[1] as string, args: words.slice(2), env };
  if (at < 0) return { name: first, args: words.slice(1), env };
  for (const word of words.slice(0, at)) {
    const assigned = /^([A-Za-z_]\w*)=(.*)$/s.exec(word);
    if (assigned !== null) env[assigned[1] as string] = assigned[2] as string;
  }
  const name = words[at] ?? "";
  return { name: isMeant(name) ? lastName(name) : name, args: words.slice(at + 1), env };
}
