/**
 * A tutorial's lease IDs differ from those that this cluster grants. If a pasted transcript shows the ID of a lease
 * that was just granted here, later commands use the new ID and print a notice. Otherwise, a failed command gets a hint
 * with the latest ID.
 */
import type { EngineRules } from "./engine-rules.ts";
import type { ConsoleMessage } from "./messages.ts";

const GRANTED = /^[\s#]*lease ([\da-f]{1,16}) granted with TTL\(\d+s\)\s*$/;
const NOT_FOUND = /requested lease not found|already expired|expired or revoked/;
const IDS_KEPT = 100;

export interface LeaseIdsState {
  /** The latest leases that were granted at this console. */
  readonly granted: readonly string[];
  readonly aliases: readonly (readonly [pasted: string, granted: string])[];
  /** The running command's lease, if this console did not grant it. */
  readonly foreign: string | null;
  readonly hasFailed: boolean;
  /** The latest command granted a lease. */
  readonly isFresh: boolean;
}

export class LeaseIds {
  state: LeaseIdsState = { granted: [], aliases: [], foreign: null, hasFailed: false, isFresh: false };

  /** Called before a command runs. Returns the arguments to use, and a notice if an ID was replaced. */
  start(
    args: readonly string[],
    rules: EngineRules,
  ): { readonly args: readonly string[]; readonly notice: ConsoleMessage | null } {
    const at = positionOfId(args, rules);
    const id = args[at]?.replace("--lease=", "");
    const { granted, aliases } = this.state;
    const [, alias] = aliases.findLast(([pasted]) => pasted === id) ?? [];
    const isForeign = id !== undefined && alias === undefined && !granted.includes(id);
    this.state = { granted, aliases, foreign: isForeign ? id : null, hasFailed: false, isFresh: false };
    if (id === undefined || alias === undefined) return { args, notice: null };
    const replaced = args.map((arg, i) => (i === at ? arg.slice(0, -id.length) + alias : arg));
    return { args: replaced, notice: { rule: "lease-replaced", figures: { pasted: id, granted: alias } } };
  }

  /** Learns the leases of another terminal. Its aliases replace this terminal's only if they are newer. */
  merge(other: LeaseIdsState, isNewer: boolean): void {
    const both = isNewer ? [this.state, other] : [other, this.state];
    this.state = {
      ...this.state,
      granted: [...new Set(both.flatMap(({ granted }) => granted))].slice(-IDS_KEPT),
      aliases: [...new Map(both.flatMap(({ aliases }) => aliases))].slice(-IDS_KEPT),
    };
  }

  onOutput(text: string): void {
    const [, id] = GRANTED.exec(text) ?? [];
    if (id !== undefined)
      this.state = { ...this.state, granted: [...this.state.granted.slice(-IDS_KEPT), id], isFresh: true };
    else if (this.state.foreign !== null && NOT_FOUND.test(text)) this.state = { ...this.state, hasFailed: true };
  }

  /** Called when the command ends. Returns a hint to print, if any. */
  end(): ConsoleMessage | null {
    const { foreign, hasFailed, granted } = this.state;
    const latest = granted.at(-1);
    this.state = { ...this.state, foreign: null };
    if (foreign === null || !hasFailed || latest === undefined) return null;
    return { rule: "lease-unknown", figures: { pasted: foreign, granted: latest } };
  }

  /** Called for a pasted line that was skipped as command output. */
  onSkippedLine(line: string): void {
    const [, id] = GRANTED.exec(line) ?? [];
    const { granted, aliases, isFresh } = this.state;
    const latest = granted.at(-1);
    if (id === undefined || latest === undefined || !isFresh || id === latest) return;
    this.state = { ...this.state, aliases: [...aliases.slice(-IDS_KEPT), [id, latest]], isFresh: false };
  }
}

/** The index of the lease ID among the arguments; -1 if there is none. */
function positionOfId(args: readonly string[], rules: EngineRules): number {
  // etcdctl accepts the beginning of a command's name.
  const names = (name: string, arg = ""): boolean =>
    rules.knowsShortenedLeaseCommands ? arg !== "" && name.startsWith(arg) : arg === name;
  const verb = args.findIndex(
    (arg, i) => names("lease", args[i - 1]) && ["revoke", "timetolive", "keep-alive"].some((name) => names(name, arg)),
  );
  const flagsEnd = args.indexOf("--");
  const isFlags = (i: number): boolean => flagsEnd < 0 || i <= flagsEnd;
  return args.findIndex(
    (arg, i) =>
      (isFlags(i) && (arg.startsWith("--lease=") || args[i - 1] === "--lease")) ||
      (verb >= 0 && i > verb && /^[\da-f]{1,16}$/.test(arg)),
  );
}
