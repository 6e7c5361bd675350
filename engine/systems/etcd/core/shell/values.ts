/** Gives words their values, and limits the text and the work that commands can cause. */
import type { EngineRules } from "./engine-rules.ts";
import { expandWords, fieldsOf, textOf, type Variables } from "./expand.ts";
import { HOME } from "./files.ts";
import { Refused } from "./job.ts";
import { MADE_TEXT_MAX } from "./programs.ts";
import { Scope } from "./scope.ts";
import { literal, type SimpleCommand, type Word } from "./syntax.ts";
import type { ShellOutput, Tools } from "./tools.ts";

/** A step of a filter counts as this many characters of `MADE_TEXT_MAX`. */
export const STEP_COST = 16;

export class Values {
  readonly scope: Scope;
  /** The last command's exit code. */
  code = 0;
  /** The characters that variables and programs have produced since the shell last waited. */
  made = 0;
  readonly #rules: EngineRules;
  readonly #preset: Tools["preset"];
  readonly #say: ShellOutput["say"];

  constructor(rules: EngineRules, preset: Tools["preset"], say: ShellOutput["say"]) {
    this.scope = new Scope(rules);
    this.#rules = rules;
    this.#preset = preset;
    this.#say = say;
  }

  /** Unlike `read`, this never refuses. */
  lookUp = (name: string): string | null => {
    if (name === "?") return String(this.code);
    return this.scope.get(name) ?? (name === "HOME" && this.#rules.expandsLikeBash ? HOME : this.#preset(name));
  };

  read = (name: string): string | null => {
    if (this.scope.isRefused(name)) throw new Refused("needs-skipped", { name: `$${name}` });
    const value = this.lookUp(name);
    this.countText(value ?? "");
    return value;
  };

  countText({ length }: string): void {
    if ((this.made += length) > MADE_TEXT_MAX) throw new Refused("too-much-text", { most: MADE_TEXT_MAX });
  }

  spend = (steps: number): void => {
    if ((this.made += steps * STEP_COST) > MADE_TEXT_MAX) throw new Refused("too-much-work");
  };

  textOf(word: Word): string {
    return textOf(word, this.read);
  }

  wordsOf(simple: SimpleCommand): readonly string[] {
    const [first = [], ...others] = simple.words;
    if (!this.#rules.assignsUnsetAsEmpty || literal(first) !== "export")
      return expandWords(simple, this.read, this.#rules);
    const isSplit = ([part]: Word): boolean =>
      this.#rules.expandsLikeBash && !(part?.type === "text" && part.text.includes("="));
    return [
      "export",
      ...others.flatMap((word) => (isSplit(word) ? fieldsOf(word, this.read) : this.#assignedValue(word))),
    ];
  }

  /** The words of a command that does not run yet. An unset variable is empty. */
  previewOf(simple: SimpleCommand): readonly string[] {
    return expandWords(simple, (name) => this.lookUp(name) ?? (name ? "" : null), this.#rules);
  }

  assignmentsOf(assigned: SimpleCommand["assigned"]): Variables {
    const values = new Map<string, string>();
    for (const [name, word] of assigned)
      values.set(name, this.#assignedValue(word, this.#rules.expandsLikeBash ? values : undefined));
    return Object.fromEntries(values);
  }

  /** As in bash, an unset variable in an assignment is empty, unless a skipped `source` may have set it. */
  #assignedValue(word: Word, earlier?: ReadonlyMap<string, string>): string {
    const valueOf = (name: string, hasDefault: boolean): string | null => {
      this.countText(earlier?.get(name) ?? "");
      const value = earlier?.get(name) ?? this.read(name);
      if (value !== null || hasDefault || !this.#rules.assignsUnsetAsEmpty) return value;
      if (this.scope.isRefused("*")) return null;
      this.#say({ rule: "unset-empty", figures: { name } });
      return "";
    };
    return word
      .map((part) => textOf([part], (name) => valueOf(name, part.type === "variable" && part.otherwise !== null)))
      .join("");
  }
}
