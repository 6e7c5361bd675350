/** Runs every lock program, and checks its pseudo-code against the moves that it really makes. */
import { describe, expect, it } from "vitest";
import { SECOND } from "../../../../engine/base/units.ts";
import type { Move } from "../../../../engine/labs/threads.ts";
import { LAB_CASES, linesOfMove, moveKey, verdictOf } from "../../../../engine/api/lock-labs.ts";
import { programOf } from "../../../../engine/labs/config.ts";
import { LAST_REVISION } from "../../../../engine/labs/locks/by-hand/terminals.ts";
import { A, at, B, before, labOf, N1, who } from "../../../../engine/labs/cases/parts.ts";
import { call, etcdctlClient } from "../../../../engine/labs/cases/terminal.ts";
import type { LabCase } from "../../../../engine/labs/case.ts";
import { DECLARED } from "../../../../engine/labs/catalog.ts";
import { PROGRAMS, programNamed } from "../../../../engine/labs/systems.ts";
import { runLabCase } from "../../../../engine/verify/lab-case.ts";
import { listingOf } from "../panels/code/listings.ts";
import { LINE_MESSAGES } from "./line-messages.ts";

const programsIn = ({ lab }: LabCase) => lab.clients.map((_, i) => programOf(lab, i));

/** The moves of the main threads that run `program` in a story. */
function movesIn(story: LabCase, program: string): readonly Move[] {
  const programs = programsIn(story);
  const steps = new Map<string, string | null>();
  const moves = new Map<string, Move>();
  runLabCase({ ...story, expect: [] }, ({ process, event }) => {
    if (process === null || programs[Number(process.slice(1)) - 1] !== program) return;
    if (event.type === "booted") steps.delete(process);
    if (event.type !== "program-step" || event.thread !== "main") return;
    const move = { previous: steps.get(process) ?? null, step: event.step };
    moves.set(moveKey(program, move), move);
    steps.set(process, event.step);
  });
  return [...moves.values()];
}

function rare(lab: LabCase["lab"], ...steps: LabCase["steps"]): readonly LabCase[] {
  return [{ id: "rare", lab, seed: 5, steps, endsAt: 60, expect: [] }];
}
const SERVER_RESTARTS = [at(0.5, { type: "crash", process: N1 }), at(3, { type: "restart", process: N1 })];
const COMPACTS = etcdctlClient([
  ...[1, 2, 3].map((when) => call(when, "KV/Put", { key: "/other", value: "x" })),
  call(4, "KV/Compact", { revision: LAST_REVISION }),
]);

/** Runs that reach the lines which neither the common faults nor a story reaches. */
const RARE: Readonly<Record<string, readonly LabCase[]>> = {
  "no-lock-published": rare(labOf("no-lock", "published", [who(0)])),
  "pg-advisory-xact": rare(labOf("pg-advisory", "xact", [who(1)]), ...SERVER_RESTARTS),
  "pg-row-autocommit": rare(labOf("pg-row", "autocommit", [who(1)]), ...SERVER_RESTARTS),
  "redis-timestamp-if-live": rare(
    labOf("redis-timestamp", "if-live", [who(0), who(1)], { ttl: 5 * SECOND, limit: null }),
    before("expire", A, 0, "crash"),
  ),
  "zookeeper-published": rare(
    labOf("zookeeper", "published", [who(1)]),
    before("children", A, 0, "pause"),
    at(50, { type: "resume", process: A }),
  ),
  "etcd-uses-follower": rare(
    labOf("etcd-uses", "follower", [who(0.5), COMPACTS]),
    before("watch", A, 0, "pause"),
    at(6, { type: "resume", process: A }),
  ),
  "zookeeper-by-hand": rare(
    labOf("zookeeper", "mended", [
      who(
        0,
        { orders: [{ at: 0, request: { type: "call", call: { call: "exists", path: "/", watch: false } } }] },
        { program: "zookeeper-by-hand" },
      ),
    ]),
  ),
};

/** Contention, then a holder and a waiter that outlast their leases, then the program's own stories. */
function storiesOf(program: string): readonly LabCase[] {
  const own = LAB_CASES.filter((story) => programsIn(story).includes(program));
  const declared = DECLARED.find(({ lock, variant }) => `${lock.id}-${variant}` === program);
  if (declared === undefined) return [...own, ...(RARE[program] ?? [])];
  const lab = labOf(declared.lock.id, declared.variant, [who(0), who(0.5), who(1)], { work: 3 * SECOND });
  const plain = { id: program, lab, seed: 5, steps: [], endsAt: 20, expect: [] };
  const outlast = (process: typeof A, ownDeadline: boolean) => ({
    ...plain,
    lab: { ...lab, params: { ...lab.params, ownDeadline } },
    steps: [at(2, { type: "pause", process }), at(45, { type: "resume", process })],
    endsAt: 55,
  });
  return [plain, outlast(B, true), outlast(A, true), ...own, ...(RARE[program] ?? [])];
}

describe.each(Object.keys(PROGRAMS))("the pseudo-code of %s", (program) => {
  const lines = listingOf(program, "pseudo");

  it("is short, and has a sentence in both languages for each line", () => {
    expect(lines.length).toBeLessThanOrEqual(13);
    expect(lines.filter(({ text }) => text.length > 40)).toEqual([]);
    for (const { actions, questions } of Object.values(LINE_MESSAGES)) {
      const wordless = lines.filter((line) => {
        const phrases = verdictOf(line, { previous: null, step: null }) === null ? actions : questions;
        return phrases[line.sentence ?? ""] === undefined;
      });
      expect(wordless).toEqual([]);
    }
  });

  it("names only the program's steps in its moves", () => {
    const known = new Set(["^", "*", ...Object.keys(programNamed(program).steps)]);
    const named = lines.flatMap(({ passes = [] }) => passes.flatMap(({ from, to }) => [...from, ...to]));
    expect(named.filter((step) => !known.has(step))).toEqual([]);
  });

  it("stops at every line in some run, and has a line for every step of the main thread", () => {
    const unreached = new Set(lines.keys());
    const lineless = new Set<string>();
    const visit = (move: Move): void => {
      const stops = linesOfMove(lines, move);
      for (const line of stops) unreached.delete(line);
      if (move.step !== null && !lines[stops.at(-1) ?? -1]?.steps.includes(move.step)) lineless.add(move.step);
    };
    for (const story of storiesOf(program)) if (unreached.size > 0) movesIn(story, program).forEach(visit);
    expect([...lineless]).toEqual([]);
    expect([...unreached].map((line) => lines[line]?.text)).toEqual([]);
  });
});
