/** Separates a program's mistakes from the limits of its design, by what happened in one run. */
import { paramsOf } from "../../../labs/config.ts";
import { driverOffset } from "../../../labs/own/driver.ts";
import type { LockParams } from "../../../labs/program.ts";
import { rulesOf } from "./kinds/index.ts";
import type { LabFailure, LimitKind, Mistake, RunDiagnosis } from "../lab-types.ts";
import { blame, isToServer, lastRequest, type Ledger, type Request, type Run, sectionOf } from "./facts.ts";
import { violationsOf } from "./limits.ts";

export function diagnose(run: Run): RunDiagnosis {
  const violations = violationsOf(run);
  const rules = rulesOf(run.lab);
  const excuse = rules.excuseOf?.(run);
  if (excuse !== undefined)
    return { mistake: null, limits: violations.length > 0 ? [excuse] : [], faults: run.injected };
  const unexplained = violations.flatMap(({ kind: failure, at, client, limit }): Mistake[] =>
    limit === undefined ? [{ kind: "unexplained", failure, at, client, line: 0 }] : [],
  );
  const { secondSection } = run;
  const shared = secondSection && sharedSectionIn(run, run.injected);
  // The other rules take a process for one holder, so they stop where it becomes two.
  const [mistake = null] = [...rules.mistakesOf(run), ...halfFenced(run), ...miscounts(run), ...unexplained]
    .filter(({ at, cause }) => at < (secondSection?.at ?? Infinity) || cause === "shared-token")
    .concat(shared ? sharedMistake(run, secondSection) : [])
    .sort((a, b) => a.at - b.at);
  const limits = violations.flatMap(({ at, limit }) => (at < (mistake?.at ?? Infinity) ? (limit ?? []) : []));
  const isAfterThrow = mistake !== null && trialOf(run) === "work-throws";
  return {
    mistake: isAfterThrow ? { ...mistake, cause: "work-throws" } : mistake,
    limits: [...new Set<LimitKind>(limits)],
    faults: run.injected,
  };
}

const trialOf = ({ lab }: Run): LockParams["trial"] => paramsOf(lab, 0).trial;

/** A driver enters the section, but the module's request is what let it in. */
function sharedMistake(run: Run, entry: Request): Mistake[] {
  const { at, client } = entry;
  const moduleEnd = driverOffset(run.lab.source?.text ?? "");
  const request = lastRequest(run, client, at, (one) => isToServer(one) && one.line < moduleEnd);
  const hasAsked = (request?.at ?? 0) >= (sectionOf(run, client, at)?.from ?? 0);
  const line = entry.line < moduleEnd ? entry.line : (request ?? entry).line;
  return [
    {
      kind: "shared-in-process",
      at,
      client,
      line,
      ...(trialOf(run) === "two-calls" && !hasAsked && { cause: "never-asks" }),
    },
  ];
}

/** After a fault, the first call may just have lost its lock, as it could have to any rival. */
export function sharedSectionIn(ledger: Ledger | undefined, injected: Run["injected"]): LabFailure | null {
  if (ledger?.secondSection === undefined) return null;
  const { at, client } = ledger.secondSection;
  return injected.some((fault) => fault.at <= at)
    ? null
    : { kind: "overlap", at, client, other: client, cause: "same-process" };
}

/** No lock is to blame for a write that does not add one. */
function miscounts(run: Run): Mistake[] {
  const write = run.history.resource?.writes.find(({ miscount }) => miscount);
  if (write === undefined) return [];
  const { at, client } = write;
  const line = lastRequest(run, client, at, ({ name }) => name === "write")?.line ?? 0;
  return [{ kind: "unexplained", failure: "stale-write", cause: "miscount", at, client, line }];
}

/** An increment is lost because a client that has a token left it out of a read or a write. */
function halfFenced(run: Run): Mistake[] {
  const { writes = [], counter } = run.history.resource ?? {};
  const accepted = writes.filter(({ fate }) => fate !== "refused");
  const stale = accepted.findIndex(({ fate }) => fate === "stale");
  const lostAt = accepted[stale]?.at ?? 0;
  // The write that lacks its token may be the one that is overwritten.
  return [accepted[stale], accepted[stale - 1]].flatMap((write) => {
    const read = counter?.reads.findLast(({ client, at }) => client === write?.client && at <= write.at);
    if (write === undefined || read === undefined || (write.token === null) === (read.token === null)) return [];
    const unfenced = write.token === null ? "write" : "read";
    return blame(
      "half-fenced",
      lostAt,
      write.client,
      lastRequest(run, write.client, write.at, ({ name }) => name === unfenced),
    );
  });
}
