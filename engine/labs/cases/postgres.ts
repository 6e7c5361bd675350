/** Building blocks for the cases of the PostgreSQL locks. */
import { present } from "../../base/assert.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { PostgresOptions } from "../../systems/postgres/about.ts";
import { declarationOf } from "../catalog.ts";
import type { LabClientSpec, LabConfig } from "../config.ts";
import type { LabCase, StoryStep } from "../case.ts";
import { A, at, B, before, labOf, LONG, N1, seconds, who } from "./parts.ts";

type SqlLabOptions = PostgresOptions & { readonly servers?: number; readonly fenced?: boolean };

/** A lab with the program's default parameters. Default: one server. */
export function sqlLab(
  program: string,
  clients: readonly LabClientSpec[],
  { servers = 1, fenced = false, ...options }: SqlLabOptions = {},
): LabConfig {
  const { lock, variant, params } = present(declarationOf(program), `program ${program}`);
  return labOf(lock.id, variant, clients, params, { lock: params.lock ?? "", servers, fenced, setup: { options } });
}

export function sqlCase(
  id: string,
  lab: LabConfig,
  steps: LabCase["steps"],
  endsAt: number,
  expect: LabCase["expect"],
): LabCase {
  return { id, lab, seed: 1, steps, endsAt, expect };
}

/** A psql client that types each statement at the given second. */
export function psql(...typed: readonly (readonly [at: number, sql: string])[]): LabClientSpec {
  const orders = typed.map(([when, sql]) => ({ at: seconds(when), request: { sql } }));
  return who(0, { orders }, { program: "postgres-by-hand" });
}

export const cutOff = (when: number, process: ProcessId): StoryStep =>
  at(when, { type: "partition", groups: [[process], [N1]] });
export const crashAt = (when: number, process: ProcessId): StoryStep => at(when, { type: "crash", process });

export const A_HOLDS_B_WAITS = [who(0, LONG), who(1, LONG)];
/** For `A_PAUSES`. */
export const A_WRITES_LATE = [who(0, { ...LONG, writes: [seconds(1.9)] }), who(1, LONG)];
export const A_PAUSES = [before("write", A, 1.5, "pause"), at(20, { type: "resume", process: A })];

/** The paused-holder case, without and with fencing. */
export function pauseCases(lock: string, why: string): LabCase[] {
  return [false, true].map((fenced) =>
    sqlCase(
      `${lock}-pause${fenced ? "-fenced" : ""}`,
      sqlLab(`${lock}-mended`, A_WRITES_LATE, { fenced }),
      A_PAUSES,
      25,
      [
        { type: "overlap", clients: [A, B], from: [10, 10.6], to: [20, 20.1], why },
        { type: "lost-updates", count: fenced ? 0 : 1 },
        { type: "last-writer", client: fenced ? B : A },
      ],
    ),
  );
}

/** The cases for any session-held lock: the client crashes, the primary fails over, and the server restarts. */
export function sessionCases(lock: string): LabCase[] {
  const lab = (servers: number) => sqlLab(`${lock}-published`, A_HOLDS_B_WAITS, { servers, synchronous: servers > 1 });
  return [
    sqlCase(`${lock}-holder-dies`, lab(1), [crashAt(3, A)], 8, [
      { type: "believes", client: B, within: [3, 3.1] },
      { type: "no-overlap" },
    ]),
    sqlCase(`${lock}-failover`, lab(3), [crashAt(9, N1)], 20, [
      { type: "overlap", clients: [A, B], from: [11, 13], why: "forgotten" },
    ]),
    sqlCase(`${lock}-power-cut`, lab(1), [crashAt(9, N1), at(10, { type: "restart", process: N1 })], 20, [
      { type: "overlap", clients: [A, B], from: [10, 10.6], why: "forgotten" },
    ]),
  ];
}
