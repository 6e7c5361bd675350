/** The grammar of a fault line. docs/reference/faults.md describes it for users. */
import { type Micros, MS } from "../../base/units.ts";
import type { RunConfig } from "../../run/config.ts";
import { type Action, clientStopOf, type Fault, mainCommand, type Takeover, type Trigger } from "../../verify/fault.ts";
import type { CallPattern } from "../../verify/client-call.ts";
import { isLasting } from "../../verify/layers.ts";
import type { Predicate } from "../../verify/predicate.ts";
import type { FaultTarget } from "../../verify/target.ts";
import { actionForms } from "./actions.ts";
import { CALL_FORMS, CALLER_FORMS, parseCallerName, parseMethod, parseOrdinal } from "./calls.ts";
import { CONDITION_FORMS } from "./conditions.ts";
import { type Forms, FREE_TEXT, listOf, oneOf, type GrammarRule } from "./parser.ts";
import { FaultProblem } from "./problem.ts";
import { CLIENT_FORMS, MEMBER_FORMS, POSSESSIVE_FORMS } from "./targets.ts";
import { memberId, parseName, parsePercent, parseTime, requireDurationInRange, TIME_MAX } from "./values.ts";

export type FaultEffect = Pick<Fault, "action" | "duration" | "until">;

export interface Grammar {
  readonly LINE: GrammarRule<Fault>;
  readonly EFFECT: GrammarRule<FaultEffect>;
  readonly CONDITION: GrammarRule<Predicate>;
}

const AT_ONCE: Trigger = { on: "time", at: 0 };

const TRIGGER_FORMS: Forms<Trigger> = {
  "at TIME | after/in TIME": (at: Micros) => ({ on: "time", at }),
  "every TIME | each TIME": (every: Micros) => ({ on: "interval", every: requireDurationInRange(every, 10 * MS) }),
  "TIME later | [then] TIME later | TIME after that | then after TIME": (delay: Micros) => ({ on: "previous", delay }),
  "when CONDITION for TIME | while/once/if CONDITION for TIME": (predicate: Predicate, heldFor: Micros) => ({
    on: "state",
    predicate,
    heldFor,
  }),
  "when CONDITION | while/once/if/after CONDITION | as soon as CONDITION": (predicate: Predicate) => ({
    on: "state",
    predicate,
  }),
  "whenever CONDITION for TIME": (predicate: Predicate, heldFor: Micros) => ({
    on: "state",
    predicate,
    heldFor,
    repeats: true,
  }),
  "whenever CONDITION | every/each time CONDITION": (predicate: Predicate) => ({
    on: "state",
    predicate,
    repeats: true,
  }),
  "when CALL | once/if CALL | as soon as CALL": (call: CallPattern) => ({ on: "call", call, nth: 1 }),
  "when CALL for the NTH time | once/if/when CALL [for] NTH time": (call: CallPattern, nth: number) => ({
    on: "call",
    call,
    nth,
  }),
  "TIME after CALL": (delay: Micros, call: CallPattern) => ({ on: "call", call, nth: 1, delay }),
  "TIME after CALL for the NTH time": (delay: Micros, call: CallPattern, nth: number) => ({
    on: "call",
    call,
    nth,
    delay,
  }),
  "whenever CALL | every/each time CALL": (call: CallPattern) => ({ on: "call", call, repeats: true }),
};

const EFFECT_FORMS: Forms<FaultEffect> = {
  FAULT: (action: Action) => ({ action }),
  "FAULT for TIME": withDuration,
  "FAULT for TIME [,] or until TAKEOVER": (action: Action, duration: Micros, until: Takeover) => ({
    ...withDuration(action, duration),
    until,
  }),
  "FAULT [,] [or] until TAKEOVER": (action: Action, until: Takeover) => ({
    ...("delay" in action ? { action } : withDuration(action, TIME_MAX)),
    until,
  }),
};

const TAKEOVER_FORMS: Forms<Takeover> = {
  "another client acquires the lock | another client/worker acquires/gets/takes/holds the lock": () => ({
    milestone: "acquired",
    delay: 0,
  }),
  "another client has held the lock for TIME | another worker has held the lock for TIME": (delay: Micros) => ({
    milestone: "acquired",
    delay,
  }),
  "another client releases the lock | another client/worker [has] releases/released the lock": () => ({
    milestone: "released",
    delay: 0,
  }),
};

const LINE_FORMS: Forms<Fault> = {
  "TRIGGER [,/:/-/->] [then] EFFECT": (trigger: Trigger, effect: FaultEffect) => faultOf(trigger, effect),
  EFFECT: (effect: FaultEffect) => faultOf(AT_ONCE, effect),
  "EFFECT [,] TRIGGER": (effect: FaultEffect, trigger: Trigger) => {
    if (effect.duration === undefined && "heldFor" in trigger)
      throw new FaultProblem(
        'The last "for" could belong to the fault or to the condition. Put the condition first: "when CONDITION, FAULT for TIME".',
      );
    return faultOf(trigger, effect);
  },
  "FAULT [,] TRIGGER [,] for TIME": (action: Action, trigger: Trigger, duration: Micros) =>
    faultOf(trigger, withDuration(action, duration)),
};

export function grammarOf(config: RunConfig): Grammar {
  const rule = <Value>(forms: Forms<Value>): GrammarRule<Value> =>
    oneOf(
      forms,
      (ruleName) => (rules as Readonly<Record<string, GrammarRule<unknown>>>)[ruleName] as GrammarRule<unknown>,
    );
  /** "n1 and n2", or "n1, n2 and n3". */
  const targets = (name: string, forms: Forms<FaultTarget>): GrammarRule<FaultTarget> =>
    listOf(rule(forms), `[,] and ${name} | , ${name}`, (union) => ({ union }));
  const grammar: Grammar = {
    LINE: rule(LINE_FORMS),
    EFFECT: rule(EFFECT_FORMS),
    CONDITION: listOf(rule(CONDITION_FORMS), "and CONDITION", (predicates) => ({ is: "all", predicates })),
  };
  const rules: object = {
    ...grammar,
    TRIGGER: rule(TRIGGER_FORMS),
    FAULT: rule(actionForms(config)),
    TAKEOVER: rule(TAKEOVER_FORMS),
    MEMBER: targets("MEMBER", MEMBER_FORMS),
    TARGET: targets("TARGET", { ...MEMBER_FORMS, ...CLIENT_FORMS }),
    CLIENT: targets("CLIENT", CLIENT_FORMS),
    OWNER: rule(POSSESSIVE_FORMS),
    CALL: rule(CALL_FORMS),
    CALLER: rule(CALLER_FORMS),
    CALLERNAME: parseCallerName,
    METHOD: parseMethod,
    NTH: parseOrdinal,
    ID: memberId(config.members),
    TIME: parseTime,
    PERCENT: parsePercent,
    ...Object.fromEntries(FREE_TEXT.map((ruleName) => [ruleName, parseName])),
  };
  return grammar;
}

/** The canonical form of every phrase, by grammar rule, for `--list-faults`. */
export function vocabulary(config: RunConfig): Readonly<Record<string, readonly string[]>> {
  const standard = (forms: Forms<unknown>): string[] => Object.keys(forms).map((all) => all.split(" | ")[0] ?? all);
  return {
    TRIGGER: standard(TRIGGER_FORMS),
    CONDITION: [...standard(CONDITION_FORMS), "CONDITION and CONDITION"],
    CALL: standard(CALL_FORMS),
    CALLER: standard(CALLER_FORMS).map((form) => form.replace("CALLERNAME", "NAME")),
    FAULT: standard(actionForms(config)),
    TAKEOVER: standard(TAKEOVER_FORMS),
    MEMBER: standard(MEMBER_FORMS),
    CLIENT: standard(CLIENT_FORMS),
    TARGET: ["MEMBER", "CLIENT"],
  };
}

const ONE_OFF_NAMES: Partial<Record<Action["do"], string>> = {
  "delay-request": "A request with a delay",
  "delay-reply": "A reply with a delay",
  "drop-reply": "A dropped reply",
  "expire-lease": "The expiry of a lease",
};

function withDuration(action: Action, duration: Micros): FaultEffect {
  const { type } = mainCommand(action);
  if (clientStopOf(action) === "crash")
    throw new FaultProblem('Lockstep cannot start a killed client again. Leave out "for …", or write "pause … for …".');
  if (isLasting({ type }) || action.do === "isolate-worker") return { action, duration };
  throw new FaultProblem(
    `${ONE_OFF_NAMES[action.do] ?? (type === "compact" ? "A compaction" : `A ${type}`)} has no duration. Leave out "for …"${type === "restart" ? ', or write "crash … for …"' : ""}.`,
  );
}

function faultOf(trigger: Trigger, effect: FaultEffect): Fault {
  const { duration = 0 } = effect;
  if (trigger.on === "interval" && trigger.every < duration)
    throw new FaultProblem(
      `The period is ${trigger.every / MS}ms, and must be at least the fault's duration of ${duration / MS}ms. Lengthen "every …", or shorten "for …".`,
    );
  return { trigger, ...effect, waits: true };
}
