/** The steps of Redis's commands, expiries and failovers. */
import type { Claim } from "../agreement.ts";
import type { Facts } from "../rule.ts";
import type { Shown } from "../shown.ts";
import { given, judgeSteps, type StepRules } from "../steps.ts";
import { atTakeover, confirmedBy, forgot, has, isCommand, keptOld, lacked, wasOld, wasPromoted } from "./rules.ts";
import type { RedisTruth, TrueCommand } from "./truth.ts";

interface Progress extends Facts<RedisTruth> {
  readonly command: TrueCommand | undefined;
  /** What the command or the expiry did to the key. */
  readonly change: TrueCommand["change"];
  /** The WAIT that the command's client sent next. */
  readonly wait: TrueCommand | undefined;
  /** The replica that the sentinel has told to take over. */
  readonly promoted: string | undefined;
}

function progressOf(truth: RedisTruth, { chain }: Pick<Shown, "chain">): Progress {
  const { cause, from, to, start } = chain?.legs[0] ?? {};
  const place = truth.commands.findLastIndex(({ id }) => cause?.is === "command" && id === cause.call);
  const command = truth.commands[place];
  const next = command && truth.commands.slice(place + 1).find(({ who }) => who === command.who);
  const expiry = truth.changes.find(({ server, at, why }) => server === from && at === start && why === "expired");
  return {
    truth,
    queue: [],
    line: "",
    command,
    change: command ? command.change : expiry,
    wait: next?.args[0] === "WAIT" ? next : undefined,
    promoted: cause?.is === "failover" ? to : truth.promoted,
  };
}

const hasRun = ({ command }: Progress): boolean => command?.ranAt !== undefined;
/** A command that arrives behind a WAIT runs only after it. */
const hasArrived = ({ command }: Progress): boolean => command?.message?.deliveredAt !== undefined;
const isAnswered = ({ command }: Progress): boolean => command?.reply?.message?.deliveredAt !== undefined;
const isCopied = ({ truth, change }: Progress): boolean => change !== undefined && truth.isCopied(change);
const replicaCount = ({ truth }: Progress): number => truth.servers.filter(({ isPrimary }) => !isPrimary).length;

/** Before it has run, a command's step says what it is meant to do. */
function changes(progress: Progress, id: string, verb: string, ttl: string | undefined): boolean | null {
  const { command, change } = progress;
  const isRight = !hasRun(progress) || (change !== undefined && (change.value === undefined) === (verb === "deletes"));
  const isRenewal = ["renew", "PEXPIRE"].some((name) => isCommand(name, command?.words ?? ""));
  return given(command?.server === id && isRight && (!isRenewal || !!ttl), hasRun(progress));
}

/** The one primary that the sentinel has lost, or has just replaced. */
function wasPrimary({ truth, promoted }: Progress, id: string): boolean {
  const primaries = truth.turns.filter(({ what }) => what.startsWith("primary")).map(({ server }) => server);
  const isSilent = !truth.runs(id) || !truth.isLinked("s1", id) || truth.server(id)?.isPrimary !== true;
  return primaries.includes(id) && (isSilent || (promoted !== undefined && promoted !== id));
}

const inherited =
  (test: (facts: Facts<RedisTruth>, id: string, key: string) => boolean) =>
  (progress: Progress, id: string, key: string): boolean | null =>
    given(id === progress.promoted && test(progress, id, key), true);

const RULES: StepRules<Progress> = {
  exact: [
    [
      /(\w) sends (.+)/,
      (progress, who, name) =>
        given(progress.command?.who === who && isCommand(name, progress.command.words), hasArrived(progress)),
    ],
    [/(n\d) (sets|deletes) the key(’s TTL)?/, changes],
    [/(n\d) looks at the key/, (progress, id) => given(progress.command?.server === id, hasRun(progress))],
    [/nothing changes/, (progress) => given(progress.change === undefined, hasRun(progress))],
    [
      /(\w)’s (old )?key expires/,
      ({ truth, command, change }, who, old) =>
        given(command === undefined && change?.owner === who && wasOld(truth, change) === !!old, true),
    ],
    [/it answers at once/, isAnswered],
    [/(n\d) answers/, (progress, id) => given(progress.command?.server === id, isAnswered(progress))],
    [/a copy goes to the replica/, (progress) => given(replicaCount(progress) === 1, isCopied(progress))],
    [/copies go to the replicas/, (progress) => given(replicaCount(progress) > 1, isCopied(progress))],
    [
      /(\w)’s WAIT counts (?:a replica|(\d) replicas)/,
      ({ truth, command, wait }, who, count = "1") =>
        given(
          command?.who === who && Number(count) === Math.max(truth.waitsFor, Number(confirmedBy(wait) ?? 0)),
          Number(confirmedBy(wait)) >= truth.waitsFor,
        ),
    ],
    [/(n\d) stops answering/, (progress, id) => given(wasPrimary(progress, id), true)],
    [/it promotes a replica|its copy decides who holds the lock/, () => false],
    [/it promotes (n\d)/, (progress, id) => given(id === progress.promoted, wasPromoted(progress, id))],
    [/(n\d) has (\w’s.* key)/, inherited(has)],
    [
      /(n\d) has no key either/,
      inherited((facts, id) => atTakeover(facts, id, "", (own, others) => own === undefined && others.includes(own))),
    ],
  ],
  early: [[/the sentinel waits 0\.45 s/, ({ promoted }) => promoted !== undefined]],
  setbacks: [
    [/(\w)’s command gets no further/, (progress, who) => progress.command?.who === who && !hasRun(progress)],
    [/no answer arrives/, (progress) => !isAnswered(progress)],
    [/no replica has it/, (progress) => !isCopied(progress)],
    [
      /(\w) is blocked in WAIT/,
      ({ command, wait }, who) => command?.who === who && wait !== undefined && confirmedBy(wait) === undefined,
    ],
    [
      /(\w)’s WAIT counts (\d) of (\d)/,
      ({ truth, command, wait }, who, count, wanted) =>
        command?.who === who && confirmedBy(wait) === Number(count) && truth.waitsFor === Number(wanted),
    ],
    [
      /(\w)’s WAIT gets no result/,
      ({ command, wait }, who) => command?.who === who && typeof confirmedBy(wait) !== "number",
    ],
    [/(n\d) never got (.+)/, inherited(lacked)],
    [/(n\d) still has (.+)/, inherited(keptOld)],
    [/(n\d) lost (.+) in its own crash/, inherited(forgot)],
  ],
};

export const stepClaims = (shown: Pick<Shown, "steps" | "chain">, truth: RedisTruth): Claim[] =>
  judgeSteps(shown.steps, progressOf(truth, shown), RULES);
