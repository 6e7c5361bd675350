/** Compares a solution's run with the run of the same moves with its rules on. */
import { inMicros, type Micros } from "../../base/units.ts";
import type { BrokenRule } from "../../bus/command.ts";
import type { Note } from "../../trace/view.ts";
import { type Commit, commitsAt } from "../facts/safety.ts";
import type { Replay } from "../replay.ts";
import type { BreakChallenge, Goal } from "./challenge.ts";
import { goalTimes } from "./goals.ts";

const OWN_TERM: BrokenRule = "commit-old-term-by-counting";

/** The settings commands stay, so that both runs are the same until a rule matters. */
export function withRulesOn(challenge: BreakChallenge): BreakChallenge {
  const steps = challenge.plot.steps.map((step) => {
    const { action } = step;
    if (action.do !== "command" || action.command.type !== "settings") return step;
    // Counting old entries also disables new leaders' no-ops. Restoring those would change every log from the start.
    const broken: BrokenRule[] = action.command.settings.broken?.includes(OWN_TERM) ? ["skip-no-op"] : [];
    const command = { ...action.command, settings: { ...action.command.settings, broken } };
    return { ...step, action: { ...action, command } };
  });
  return { ...challenge, isRuleOff: false, given: undefined, plot: { ...challenge.plot, steps } };
}

function rulesOff({ plot }: BreakChallenge): BrokenRule[] {
  return plot.steps.flatMap(({ action }) =>
    action.do === "command" && action.command.type === "settings" ? (action.command.settings.broken ?? []) : [],
  );
}

/** The note that shows a rule at work. Other rules only make a member wait, which leaves no note. */
const ENFORCEMENTS: { readonly [Name in BrokenRule]?: { readonly what: string; readonly reason?: string } } = {
  "forget-vote": { what: "vote-refused", reason: "one-vote-a-term" },
  "vote-without-log-check": { what: "vote-refused", reason: "log-up-to-date" },
  "append-without-matching": { what: "append-refused" },
  "keep-conflicting-entries": { what: "truncated" },
  "read-before-first-commit": { what: "read-index-waits" },
};

export interface RuleOutcome {
  /** The moment to show. Without a note or a commit, it is when the solution reached the missed goal. */
  readonly at: Micros;
  /** The first goal that is no longer reached. Undefined if the moves still succeed. */
  readonly missed?: Goal;
  readonly note?: Note | undefined;
  /** An entry of an older term that the solution's leader committed at `at`, and that is now not committed. */
  readonly withheld?: Commit;
  /** When the runs begin to differ, if that is before both `at` and the last move. */
  readonly divergedAt?: Micros | undefined;
}

export function ruleOutcome(challenge: BreakChallenge, off: Replay, on: Replay): RuleOutcome {
  const reached = goalTimes(challenge, on);
  const since = reached.at(-1) ?? 0;
  const missed = challenge.goals[reached.length];
  if (missed === undefined) return { at: since };
  const rules = rulesOff(challenge);
  const timesOff = goalTimes(challenge, off);
  const dueAt = timesOff[reached.length] ?? since;
  const end = inMicros(challenge.plot.endsAt);
  const changes = notesOnlyIn(on, off).filter(({ at }) => at <= end);
  // Until their first difference, the leader has the same acknowledgements in both runs.
  const withheld = rules.includes(OWN_TERM) && withheldCommit(off, on, Math.min(dueAt, changes[0]?.at ?? dueAt));
  if (withheld) return { at: withheld.at, missed, withheld };
  const enforced = changes.filter((one) => one.at >= since && rules.some((rule) => enforces(one, rule)));
  const note = enforced.findLast(({ at }) => at <= dueAt) ?? enforced[0];
  const at = note?.at ?? dueAt;
  const divergedAt = changes.find((one) => one.at < Math.min(at, on.userActions.at(-1)?.at ?? 0))?.at;
  return { at, missed, note, divergedAt };
}

function withheldCommit(off: Replay, on: Replay, until: Micros): Commit | undefined {
  return commitsAt(off, until).find(
    ({ at, index, term, inTerm }) => inTerm > term && !commitsAt(on, at).some((one) => one.index === index),
  );
}

function enforces({ what, figures }: Note, rule: BrokenRule): boolean {
  const sign = ENFORCEMENTS[rule];
  return sign?.what === what && (sign.reason === undefined || sign.reason === figures["rule"]);
}

function notesOnlyIn(replay: Replay, other: Replay): Note[] {
  const keyOf = ({ at, process, what }: Note): string => `${at} ${process} ${what}`;
  const shared = new Set(other.protocol?.notes.map(keyOf));
  return replay.protocol?.notes.filter((note) => note.at > 0 && !shared.has(keyOf(note))) ?? [];
}
