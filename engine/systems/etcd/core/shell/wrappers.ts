/** Finds the program behind `sudo`, `docker exec` and their like. */
import type { EngineRules } from "./engine-rules.ts";
import type { Variables } from "./expand.ts";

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

export interface Unwrapped {
  /** A wrapper's own name, if it runs no program or has an option that the console lacks. */
  readonly name: string;
  readonly args: readonly string[];
  /** The variables that the wrappers set. */
  readonly env: Variables;
}

type NameTest = (name: string) => boolean;

const LOCAL = /^(?:sudo|doas|env|command|exec|time|nohup)$/;
const ASSIGNMENT = /^([A-Za-z_]\w*)=(.*)$/s;

export function stripWrappers(words: readonly string[], isTool: NameTest, rules: EngineRules): Unwrapped {
  const isMeant = (word: string): boolean => isTool(lastName(word)) || /^(ba|z|da)?sh$/.test(lastName(word));
  const at = rules.parsesWrappers ? parsedPosition(words, isMeant) : searchedPosition(words, isMeant);
  const env: Record<string, string> = {};
  for (const word of words.slice(0, at)) {
    const [, variable, value = ""] = ASSIGNMENT.exec(word) ?? [];
    if (variable !== undefined) env[variable] = value;
  }
  const name = words[at] ?? "";
  return { name: isMeant(name) ? lastName(name) : name, args: words.slice(at + 1), env };
}

function parsedPosition(words: readonly string[], isMeant: NameTest): number {
  for (let at = 0; ;) {
    const wrapper = words[at] ?? "";
    if (!WRAPPERS.has(wrapper) || wrapper === "timeout") return at;
    const next = LOCAL.test(wrapper) ? afterOptions(words, at) : inContainer(words, at, isMeant);
    if (words[next]?.startsWith("-") !== false) return at;
    at = next;
  }
}

function afterOptions(words: readonly string[], wrapperAt: number): number {
  const changesUser = /^(?:sudo|doas)$/.test(words[wrapperAt] ?? "");
  const assigns = changesUser || /^(?:env|time)$/.test(words[wrapperAt] ?? "");
  for (let at = wrapperAt + 1; ; at += 1) {
    const word = words[at] ?? "";
    const isSwitch = changesUser && /^-(?:[EHins]+|-|-preserve-env.*|-user=.*)$/.test(word);
    if (changesUser && /^-[EHins]*[ug]$/.test(word)) at += 1;
    else if (!isSwitch && !(assigns && ASSIGNMENT.test(word))) return at;
  }
}

/** These wrappers have too many options to parse, so the program is found by its name. `docker cp` runs none. */
function inContainer(words: readonly string[], wrapperAt: number, isMeant: NameTest): number {
  const verbAt = words.findIndex((word, i) => i >= wrapperAt && /^(?:ssh|exec|run|rsh|debug)$/.test(word));
  const namesContainer = (i: number): boolean => /^(?:--name|--container|-c)$/.test(words[i - 1] ?? "");
  if (verbAt < 0) return -1;
  return words.findIndex((word, i) => i > verbAt && !namesContainer(i) && (isMeant(word) || word === "timeout"));
}

/** This takes `sudo cp etcdctl /bin` for a call of etcdctl. Stored runs depend on that. */
function searchedPosition(words: readonly string[], isMeant: NameTest): number {
  const [first = ""] = words;
  const at = WRAPPERS.has(first) ? words.findIndex(isMeant) : 0;
  if (at >= 0) return at;
  return first === "sudo" && words.length > 1 ? 1 : 0;
}
