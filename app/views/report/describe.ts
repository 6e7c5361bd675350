/** Describes a run of the search in sentences. Each clause rests on the run's faults, failures or account. */
import { localize } from "../../i18n/messages.ts";
import { narrate } from "../../../engine/api/narrator.ts";
import {
  type Account,
  clientName,
  holdAt,
  lockNamed,
  type Micros,
  type ProcessId,
  SECOND,
  spansAt,
} from "../../../engine/index.ts";
import {
  contendersOf,
  type InjectedLabFault,
  type LabFailure,
  type LabFault,
  type LabTrialRun,
} from "../../../engine/api/fault-search.ts";
import { backingSystemOf, placeOf } from "../../../engine/api/lock-labs.ts";
import type { Lang } from "../../i18n/lang.ts";
import { LOCK_MESSAGES } from "../stage/lock/messages.ts";
import { faultsBefore, labOf, neighbourIn, overrunOf } from "./causes.ts";
import { serverRoleOf } from "./lab-terms.ts";
import { lineOf } from "./matrix-model.ts";
import { RUN_MESSAGES } from "./run-messages.ts";

/** Whole seconds have no decimals, and a short time keeps enough digits not to read as zero. */
export function secondsText(time: Micros, lang: Lang): string {
  return `${Number((time / SECOND).toFixed(Math.abs(time) < SECOND ? 3 : 1))} ${lang === "en" ? "s" : "秒"}`;
}

export const systemOf = (run: Pick<LabTrialRun, "trial">) => backingSystemOf(labOf(run).system);

/** The mode of the connection pool that the run's clients use, if any. */
export function poolOf(run: LabTrialRun): string | undefined {
  const pool = labOf(run).setup?.options?.["pool"];
  return typeof pool === "string" && pool !== "none" ? pool : undefined;
}

/** The event that a client mistook for its turn, if that is what caused an overlap. */
export function signalOf(run: LabTrialRun, { kind, cause }: LabFailure, lang: Lang): string | undefined {
  const isNeighbours = cause === "not-first" && neighbourIn(run) !== undefined;
  return kind === "overlap" ? RUN_MESSAGES[lang].signals[isNeighbours ? "other-lock" : cause] : undefined;
}

export function placeText(run: Pick<LabTrialRun, "trial">, fault: LabFault, lang: Lang): string {
  const [messages, line] = [RUN_MESSAGES[lang], lineOf(fault)];
  if (line === null) return messages.atStep(fault.step);
  const place = placeOf(labOf(run).source?.text ?? "", line);
  return fault.after > 0 ? messages.during(place) : messages.at(place);
}

export function faultClause(run: Pick<LabTrialRun, "trial">, { fault, targets }: InjectedLabFault, lang: Lang): string {
  const messages = RUN_MESSAGES[lang];
  // A diagnosis has no account, so the names come from the configuration.
  const serverName = (id: ProcessId): string => run.trial.spec.config.topology?.names[Number(id.slice(1)) - 1] || id;
  return messages.faults[fault.kind]({
    who: clientName(fault.client),
    where: placeText(run, fault, lang),
    duration: fault.duration === null ? "" : secondsText(Math.abs(fault.duration), lang),
    system: LOCK_MESSAGES[lang].systems[systemOf(run)].name,
    servers: fault.target === "leader" ? targets.map(serverName).join(", ") : "",
    role: messages.roles[serverRoleOf(labOf(run))],
    isBackward: (fault.duration ?? 0) < 0,
  });
}

const HOLDING = /^lock-(?:taken|expired|gone)$/;

const holdsAt = (account: Account, client: ProcessId | null, at: Micros): boolean =>
  holdAt(account, at)?.client === client;

/** How the client at fault lost the lock before the failure, unless it had released it. */
function lossBehind(run: LabTrialRun, { kind, client, other, at, cause }: LabFailure, lang: Lang): string[] {
  const { account } = run;
  const stale = kind !== "no-progress" && holdsAt(account, client, at) ? other : client;
  const last = account.events.findLast(
    (event) => event.process === stale && event.at <= at && HOLDING.test(event.what),
  );
  // The setting that ended the session is the lesson here, and the narrator does not know it.
  if (last?.what === "lock-expired" && cause !== "waits" && lockNamed(labOf(run).system).lastsForSession === true)
    return [RUN_MESSAGES[lang].idleTimeout(clientName(stale ?? ""))];
  const ending = cause !== "waits" && last?.what === "lock-gone" && last.figures["ending"];
  if (ending === "deleted" || ending === "overwritten")
    return [RUN_MESSAGES[lang].removed[ending](clientName(stale ?? ""))];
  const { title } = (cause !== "waits" && last && last.what !== "lock-taken" && narrate(last, account)) || {};
  return title === undefined ? [] : [localize(title, lang)];
}

function failureClause(run: LabTrialRun, failure: LabFailure, lang: Lang): string {
  const [{ account }, startsAt] = [run, labOf(run).warmUp];
  const messages = RUN_MESSAGES[lang];
  const { kind, at, client, other, cause } = failure;
  const [who, second] = [clientName(client), clientName(other ?? "")];
  if (kind === "overlap") {
    if (holdsAt(account, other, at)) return messages.takesOver(second, who);
    const signal = signalOf(run, failure, lang);
    return signal === undefined ? messages.bothBelieve(second, who) : messages.mistakes(second, signal, who);
  }
  if (kind === "stale-write") {
    if (cause === "undercount" || cause === "overcount") return messages[cause];
    const { count, miscount } = account.writes.find((write) => write.at === at && write.count) ?? {};
    const { value = 0, expected = 0 } = count ?? {};
    if (miscount) return messages.miscount(who, value, miscount.before);
    const isGap = holdsAt(account, client, at) && other !== client;
    return messages[isGap ? "writesBetween" : "writesLate"](who, second, value, expected);
  }
  if (cause === "threw") return messages.threw(who);
  if (cause === "shut-out") return messages.shutOut(who, secondsText(at - startsAt, lang));
  if (cause === "unlisted") return messages.unlisted(who);
  const isWaiting = spansAt(account, at, "waiting").some(({ process }) => process === client);
  const wantsLock = isWaiting && account.subject !== "version";
  return (wantsLock ? messages.stillWaits : messages.unfinished)(who, secondsText(at - startsAt, lang));
}

/** What sets the run apart from a healthy lab with the reader's settings. */
function settingsOf(run: LabTrialRun, lang: Lang): string[] {
  const { withPool, withNeighbour, withServers } = RUN_MESSAGES[lang];
  const [lab, pool, neighbour] = [labOf(run), poolOf(run), neighbourIn(run)];
  const first = clientName(contendersOf(lab)[0] ?? "");
  return [
    withServers[run.trial.setup ?? "given"]?.(lab.servers, first),
    pool && withPool(pool),
    neighbour && withNeighbour(clientName(neighbour.client), neighbour.lock, lab.lock),
  ].filter((clause) => typeof clause === "string");
}

/** The faults with the loss of the lock, and then the failure. */
export function describeFailure(run: LabTrialRun, failure: LabFailure, lang: Lang): readonly [string, string] {
  const { sentence, noFault, overruns } = RUN_MESSAGES[lang];
  const faults = faultsBefore(run, failure).map((fault) => faultClause(run, fault, lang));
  const [settings, overrun] = [settingsOf(run, lang), overrunOf(run, failure)];
  const reasons = overrun
    ? [
        overruns(
          clientName(overrun.client),
          secondsText(overrun.work, lang),
          secondsText(overrun.ttl, lang),
          overrun.renews,
        ),
      ]
    : faults;
  const cause = [
    ...(settings.length > 0 ? [sentence(settings)] : []),
    sentence(reasons.length > 0 ? reasons : [noFault]),
    ...lossBehind(run, failure, lang),
  ];
  return [cause.join(LOCK_MESSAGES[lang].space), sentence([failureClause(run, failure, lang)])];
}

/** As `describeFailure`, for a run that may have passed. */
export function describeRun(run: LabTrialRun, failure: LabFailure | undefined, lang: Lang): readonly string[] {
  if (failure !== undefined) return describeFailure(run, failure, lang);
  const { sentence, passed, withoutFault, throwsError } = RUN_MESSAGES[lang];
  const faults = run.injected.map((fault) => faultClause(run, fault, lang));
  const thrown = run.troubles.flatMap(({ client, ending, error }) =>
    ending === "threw" ? throwsError(clientName(client), error ?? "") : [],
  );
  return [
    sentence([...settingsOf(run, lang), ...(faults.length > 0 ? faults : [withoutFault])]),
    sentence(thrown.length > 0 ? thrown : [passed]),
  ];
}

/** The end of the part of a run that is worth showing: a little after its failure, or after its last event. */
export function shownUntil(run: LabTrialRun, failure: LabFailure | undefined): Micros {
  const [{ account, injected }, startsAt] = [run, labOf(run).warmUp];
  const last =
    failure?.at ??
    Math.max(
      startsAt,
      ...account.holds.map(({ from, to }) => to ?? from),
      ...injected.map(({ at, until }) => until ?? at),
      ...account.writes.map(({ at }) => at),
    );
  return last + Math.max(SECOND, Math.round((last - startsAt) / 6));
}
