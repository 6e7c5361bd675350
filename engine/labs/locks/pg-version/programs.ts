/** Client programs that increment a PostgreSQL counter: with a version check, without one, and idempotently. */
import { SECOND } from "../../../base/units.ts";
import { quoted } from "../../../systems/postgres/core/protocol.ts";
import type { PostgresRequest } from "../../../systems/postgres/driver.ts";
import {
  anyProgram,
  type CommonLocals,
  hexId,
  type LockParams,
  NEW_LOCALS,
  type Program,
  type ProgramStep,
  type StepTransition,
} from "../../program.ts";
import { anySession, closeAction, firstRow, inSession } from "../../steps/postgres.ts";
import { variantOf } from "../../variant.ts";

interface Locals extends CommonLocals {
  readonly params: LockParams;
  readonly name: string;
  readonly value: number;
  readonly version: number;
  readonly attempts: number;
  readonly added: number;
}

type CounterStep = ProgramStep<Locals, PostgresRequest>;

const TXN_END_TIMEOUT = 3 * SECOND;
const whereName = ({ params }: Locals): string => `WHERE name = ${quoted(params.lock)}`;
/** An idempotency key: the same for every attempt at one increment. */
const idOf = ({ name, added }: Locals): string => quoted(`${name}#${added + 1}`);
const update = (l: Locals): string =>
  `UPDATE counters SET value = ${l.value + 1}, version = version + 1, writer = ${quoted(l.name)} ${whereName(l)}`;
const checkedUpdate = (l: Locals): string => `${update(l)} AND version = ${l.version}`;

function afterIncrement({ added, params }: Locals): StepTransition<Locals> {
  return { to: added + 1 < params.rounds ? "read" : "close", set: { added: added + 1 } };
}

/** An optional third column reports that this increment has already been applied. */
function readStep(columns: (locals: Locals) => string): CounterStep {
  return {
    act: (l) => anySession(l.name, `SELECT ${columns(l)} FROM counters ${whereName(l)}`),
    then: (l, got) => {
      const [value, version, isDone] = firstRow(got) ?? [];
      if (value === undefined) return { to: "again" };
      const turn = isDone === "t" ? afterIncrement(l) : { to: "think" };
      return { ...turn, set: { ...turn.set, value: Number(value), version: Number(version) } };
    },
  };
}

function updateStep(
  sql: (locals: Locals) => string,
  won: (locals: Locals) => StepTransition<Locals>,
  lost: string,
): CounterStep {
  return {
    act: (l) => anySession(l.name, `${sql(l)} RETURNING version`),
    then: (l, got) => {
      const [row, attempts] = [firstRow(got), l.attempts + 1];
      if (row === undefined) return { to: got.type === "error" ? "again" : lost, set: { attempts } };
      const { to, set } = won(l);
      return { to, set: { ...set, attempts, value: l.value + 1, version: Number(row[0]) } };
    },
  };
}

const PUBLISHED: Program<Locals, PostgresRequest> = {
  id: "pg-version-published",
  threads: { main: "read" },
  begin: (params, here) => ({
    ...NEW_LOCALS,
    state: "acquiring",
    params,
    name: `${here.self}/${hexId(here)}`,
    value: 0,
    version: 0,
    attempts: 0,
    added: 0,
  }),
  variables: (l) => ({
    version: String(l.version),
    value: String(l.value),
    attempts: String(l.attempts),
    added: l.added === 0 ? null : String(l.added),
  }),
  steps: {
    read: readStep(() => "value, version"),
    think: {
      act: ({ params }, { mono }) => ({ do: "sleep", until: mono + params.work }),
      then: () => ({ to: "update" }),
    },
    update: updateStep(checkedUpdate, afterIncrement, "read"),
    again: { act: closeAction, then: () => ({ to: "pause" }) },
    pause: {
      act: ({ params }, { mono }) => ({ do: "sleep", until: mono + params.retry }),
      then: () => ({ to: "read" }),
    },
    close: { act: closeAction, then: () => ({ to: null, set: { state: "done" } }) },
  },
};

const UNCHECKED = variantOf(PUBLISHED, {
  id: "pg-version-unchecked",
  steps: { update: updateStep(update, afterIncrement, "read") },
});

/** Each increment stores its id in the same transaction, so it can be looked up if its response is lost. */
const FIXED = variantOf(PUBLISHED, {
  id: "pg-version-mended",
  steps: {
    read: readStep((l) => `value, version, EXISTS (SELECT FROM done WHERE id = ${idOf(l)})`),
    update: updateStep(
      (l) => `BEGIN; ${checkedUpdate(l)}`,
      () => ({ to: "commit" }),
      "rollback",
    ),
    rollback: { act: () => inSession("ROLLBACK", TXN_END_TIMEOUT), then: () => ({ to: "read" }) },
    commit: {
      act: (l) => inSession(`INSERT INTO done VALUES (${idOf(l)}); COMMIT`, TXN_END_TIMEOUT),
      then: (l, got) => (got.type === "answer" ? afterIncrement(l) : { to: "again" }),
    },
  },
});

export const PROGRAMS = [PUBLISHED, UNCHECKED, FIXED].map(anyProgram);
