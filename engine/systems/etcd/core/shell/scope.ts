/** A shell's variables. */
import type { EngineRules } from "./engine-rules.ts";
import type { Variables } from "./expand.ts";

/** This travels between terminals, and so is hashed. Empty lists are left out, as older engines have none. */
export interface ScopeState {
  readonly variables: Variables;
  readonly exported?: readonly string[];
  /** What a refused command would have set: a variable, `?`, `FUNCTION()`, `>FILE`, or `*` for unknown variables. */
  readonly refused?: readonly string[];
}

export class Scope {
  readonly #needsExport: boolean;
  #values = new Map<string, string>();
  #exported = new Set<string>();
  #refused = new Set<string>();

  constructor({ needsExport }: EngineRules) {
    this.#needsExport = needsExport;
  }

  get state(): ScopeState {
    return {
      variables: Object.fromEntries(this.#values),
      ...(this.#exported.size > 0 && { exported: [...this.#exported] }),
      ...(this.#refused.size > 0 && { refused: [...this.#refused] }),
    };
  }

  set state({ variables, exported, refused }: ScopeState) {
    this.#values = new Map(Object.entries(variables));
    this.#exported = new Set(exported);
    this.#refused = new Set(refused);
  }

  get size(): number {
    return this.#values.size + this.#exported.size + this.#refused.size;
  }

  /**
   * The variables that a program gets. The console's own setting, `ETCDCTL_ENDPOINTS`, needs no `export`. It then gives
   * way to the flag, because etcdctl rejects the two together.
   */
  environmentFor(args: readonly string[]): Variables {
    if (!this.#needsExport) return Object.fromEntries(this.#values);
    const own = args.some((arg) => arg.includes("--endpoints")) ? [] : ["ETCDCTL_ENDPOINTS"];
    const passed = [...own, ...this.#exported].filter((name) => this.#values.has(name));
    return Object.fromEntries(passed.map((name) => [name, this.#values.get(name) ?? ""]));
  }

  get(name: string): string | undefined {
    return this.#values.get(name);
  }

  isRefused(name: string): boolean {
    return this.#refused.has(name);
  }

  set(name: string, value: string): void {
    this.#values.set(name, value);
    this.#refused.delete(name);
  }

  export(name: string): void {
    if (this.#needsExport) this.#exported.add(name);
  }

  unset(name: string): void {
    this.#values.delete(name);
    this.#exported.delete(name);
    this.#refused.delete(name);
  }

  /** The old value must not stand in for the one that was never computed. */
  refuse(name: string): void {
    this.#values.delete(name);
    this.#refused.add(name);
  }

  /** Starts a new process, which has only these variables. */
  inherit(environment: Variables): void {
    this.#values = new Map();
    for (const [name, value] of Object.entries(environment)) {
      this.set(name, value);
      this.export(name);
    }
  }

  /** Learns another terminal's variables. They replace those of this terminal only if they are newer. */
  merge({ variables, exported = [], refused = [] }: ScopeState, isNewer: boolean): void {
    const isWanted = (name: string): boolean => isNewer || !(this.#values.has(name) || this.#refused.has(name));
    for (const name of exported) if (isWanted(name)) this.export(name);
    for (const [name, value] of Object.entries(variables)) if (isWanted(name)) this.set(name, value);
    for (const name of refused) if (isWanted(name)) this.refuse(name);
  }
}
