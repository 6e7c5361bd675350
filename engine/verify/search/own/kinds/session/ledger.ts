/** What a user's program did on each of its connections to PostgreSQL, and from which line. */
import type { Micros } from "../../../../../base/units.ts";
import { CLOSE_STEP, lineOfStep } from "../../../../../labs/own/source.ts";
import type { ProcessId } from "../../../../../bus/command.ts";
import type { TraceEvent } from "../../../../../bus/events.ts";
import { clientOf } from "../../../../../systems/contract/oracle.ts";
import { tagOfKey } from "../../../../../systems/postgres/advisory-key.ts";
import type { PgClientMessage, PgServerMessage } from "../../../../../systems/postgres/core/protocol.ts";

export interface SessionAction {
  readonly at: Micros;
  readonly client: ProcessId;
  readonly connection: string;
  readonly line: number;
  /** Null if the client closed the connection. */
  readonly sql: string | null;
  /** The server warned that the session had no such lock to release, or no transaction to end. */
  isFutile: boolean;
  /** The session then held the lock on its own server, which may be a primary that has been replaced. */
  isGranted: boolean;
}

type Message = PgClientMessage | PgServerMessage;

const FUTILE_CODES = new Set(["01000", "25P01"]);

const warnsOfFutility = (message: Message): boolean =>
  message.type === "pg-answer" && message.said.some((one) => "code" in one && FUTILE_CODES.has(one.code));

/** The events that are needed beside the clients' steps and requests. */
export const isForSessions = ({ event }: TraceEvent): boolean =>
  event.type === "pg-sessions" ||
  (event.type === "sent" &&
    (event.segment?.part === "data"
      ? warnsOfFutility(event.segment.data as Message)
      : event.segment?.part === "close"));

export function sessionActionsIn(key: string, events: readonly TraceEvent[]): SessionAction[] {
  const tag = tagOfKey(key);
  const actions: SessionAction[] = [];
  const note = (connection: string, fact: "isFutile" | "isGranted"): void => {
    const query = actions.findLast((one) => one.connection === connection && one.sql !== null);
    if (query !== undefined) query[fact] = true;
  };
  const steps = events.flatMap(({ at, process: client, event }) =>
    event.type === "program-step" && event.step !== null ? { at, client, step: event.step, waits: event.waits } : [],
  );
  for (const { at, process: client, event } of events) {
    if (event.type === "pg-sessions")
      for (const { lock, by } of event.changed.flatMap(({ holds }) => holds)) if (lock === tag) note(by, "isGranted");
    if (event.type !== "sent" || !event.segment || event.copyOf !== null || client === null) continue;
    const { connection } = event.segment;
    const message = event.segment.part === "data" ? (event.segment.data as Message) : undefined;
    if (message?.type === "pg-answer") note(connection, "isFutile");
    else if (clientOf(connection) === client && (message === undefined || message.type === "pg-query")) {
      const { step = "" } =
        steps.findLast(
          (one) =>
            one.client === client &&
            (message ? one.at <= at && one.waits === "answer" : one.at < at && one.step.endsWith(` ${CLOSE_STEP}`)),
        ) ?? {};
      actions.push({
        at,
        client,
        connection,
        line: lineOfStep(step) ?? 0,
        sql: message?.sql ?? null,
        isFutile: false,
        isGranted: false,
      });
    }
  }
  return actions;
}
