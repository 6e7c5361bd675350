/** Steps shared by the PostgreSQL programs: queries, and the life cycle of a session-held lock. */
import { type Micros, MS, SECOND } from "../../base/units.ts";
import { type PgResponse, resultIn, type TextRow } from "../../systems/postgres/core/protocol.ts";
import type { PostgresRequest } from "../../systems/postgres/driver.ts";
import {
  type ActionResult,
  hexId,
  type Label,
  type LockParams,
  NEW_LOCALS,
  type Program,
  type ProgramStep,
  type StepAction,
  type StepContext,
  type StepTransition,
} from "../program.ts";
import { believing, NO_WORK, type WorkLocals, workSteps } from "./work.ts";

export interface SqlLocals extends WorkLocals {
  readonly identity: string;
  /** A lower bound on the time at which the current query was sent. */
  readonly sentAt: Micros;
  /** The last error or warning. */
  readonly told: string | null;
}

export type SqlStep = ProgramStep<SqlLocals, PostgresRequest>;
export type SqlProgram = Program<SqlLocals, PostgresRequest>;

const QUERY_TIMEOUT: Micros = 3 * SECOND;

/** The client's application_name. */
export const nameFor = (here: StepContext): string => `${here.self}/${hexId(here).slice(0, 4)}`;
export const ttlMs = ({ ttl }: LockParams): number => Math.ceil(ttl / MS);

export const SQL_PROGRAM = {
  begin: (params, here) => ({
    ...NEW_LOCALS,
    ...NO_WORK,
    params,
    state: "acquiring",
    identity: nameFor(here),
    sentAt: here.mono,
    told: null,
  }),
  variables: ({ identity, token, told }) => ({ name: identity, token, told }),
  gaveUp: "close",
} as const satisfies Partial<SqlProgram>;

/** The first query of a session. It has no timeout, which is the default in client libraries. */
export function connectAction(name: string, sql: string, direct = false): StepAction<PostgresRequest> {
  return { do: "call", request: { sql, login: { name, direct } } };
}

/** A query in the current session. It fails if the session has ended. */
export function inSession(sql: string, timeout: Micros | null = null): StepAction<PostgresRequest> {
  return { do: "call", request: { sql }, timeout };
}

/** A query that can run in any session, reconnecting if necessary. */
export function anySession(name: string, sql: string): StepAction<PostgresRequest> {
  return { do: "call", request: { sql, login: { name, direct: false } }, timeout: QUERY_TIMEOUT };
}

export function firstRow(got: ActionResult): TextRow | undefined {
  return got.type === "answer" ? resultIn(got.body as PgResponse)?.rows?.[0] : undefined;
}

export function recordResponse({ told }: SqlLocals, got: ActionResult, { mono }: StepContext): Partial<SqlLocals> {
  const warning =
    got.type === "answer" ? (got.body as PgResponse).said.find((one) => "code" in one)?.message : undefined;
  return { sentAt: mono, told: got.type === "error" ? got.error : (warning ?? told) };
}

type Next = (locals: SqlLocals, row: TextRow | undefined, here: StepContext) => StepTransition<SqlLocals> | null;

/** A step in acquiring the lock. It jumps to `again` after an error, or if `next` returns null. */
export function acquireStep(act: SqlStep["act"], next: Next): SqlStep {
  return {
    act,
    then: (l, got, here) => {
      const turn = (got.type === "answer" ? next(l, firstRow(got), here) : null) ?? {
        to: "again",
        set: { state: "waiting" },
      };
      return { ...turn, set: { ...recordResponse(l, got, here), ...turn.set } };
    },
  };
}

export function startWork({ params }: SqlLocals, here: StepContext): StepTransition<SqlLocals> {
  return { to: "work", set: believing(here, params, null) as Partial<SqlLocals> };
}

/**
 * Starts the work with a token, deadline and heartbeat. Null if the response came so late that the lock may be gone.
 */
export function startTimedWork(
  { params, sentAt }: SqlLocals,
  token: string | null,
  here: StepContext,
): StepTransition<SqlLocals> | null {
  const deadline = sentAt + params.ttl;
  if (deadline <= here.mono) return null;
  return {
    to: "work",
    set: { ...(believing(here, params, token) as Partial<SqlLocals>), deadline },
    start: ["heartbeat"],
  };
}

export function sleepStep(span: "retry" | "beatEvery", to: Label): SqlStep {
  return {
    act: ({ params }, { mono }) => ({ do: "sleep", until: mono + params[span] }),
    then: (_l, _got, { mono }) => ({ to, set: { sentAt: mono } }),
  };
}

export const closeAction = (): StepAction<PostgresRequest> => ({ do: "call", request: { close: true } });

/** The steps after the lock is acquired: work, release, and close the session. */
export function holdingSteps(release: SqlStep["act"]): Readonly<Record<Label, SqlStep>> {
  return {
    ...workSteps<SqlLocals, PostgresRequest>({ done: "release", lost: "close" }),
    release: {
      act: release,
      then: (l, got, here) => ({ to: "close", set: recordResponse(l, got, here), stop: ["heartbeat"] }),
    },
    close: {
      act: closeAction,
      then: ({ state }) => ({
        to: null,
        stop: ["heartbeat"],
        set: { state: state === "releasing" ? "done" : "gave-up", believes: false, deadline: null },
      }),
    },
  };
}

/** Retries in a new session, which is the only sure way to hold no lock. */
export function retrySteps(first: Label): Readonly<Record<Label, SqlStep>> {
  return { again: { act: closeAction, then: () => ({ to: "pause" }) }, pause: sleepStep("retry", first) };
}

/** @param needsSession whether an error means that the lock is lost. An empty result always does. */
export function heartbeatSteps(beat: SqlStep["act"], needsSession: boolean): Readonly<Record<Label, SqlStep>> {
  return {
    "beat-sleep": sleepStep("beatEvery", "beat"),
    beat: {
      act: (l, here) => (l.believes ? beat(l, here) : { do: "decide" }),
      then: (l, got, here) => {
        if (!l.believes) return { to: null };
        if (firstRow(got) !== undefined) return { to: "beat-sleep", set: { deadline: l.sentAt + l.params.ttl } };
        if (got.type === "error" && !needsSession) return { to: "beat-sleep" };
        return { to: null, set: { ...recordResponse(l, got, here), believes: false }, interrupt: { main: "close" } };
      },
    },
  };
}
