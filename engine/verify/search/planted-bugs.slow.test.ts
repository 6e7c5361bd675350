/** Tests the tester: each single bug in a fixed program must turn a cell red that is not red for that program. */
import { expect, it } from "vitest";
import { sampleOf } from "../../../scripts/test/sample.ts";
import type { AnyProgram, CommonLocals, ProgramStep, StepTransition } from "../../labs/program.ts";
import { believing, type WorkLocals } from "../../labs/steps/work.ts";
import { PROGRAMS, programNamed } from "../../labs/systems.ts";
import { RECORDED_CARDS } from "./recorded-cards.ts";
import { defaultLab } from "./default-search.ts";
import { searchOf, violationsIn } from "./testing.ts";

type Step = ProgramStep<WorkLocals, object>;
type Turn = StepTransition<CommonLocals>;
type Bug = (steps: Record<string, Step>) => Record<string, Step>;

/** Changes what a step sends, as text. */
const sends =
  (label: string, from: string | RegExp, to: string): Bug =>
  (steps) => ({
    [label]: {
      ...steps[label]!,
      act: (l, here) => JSON.parse(JSON.stringify(steps[label]!.act(l, here)).replace(from, to)),
    },
  });

/** Changes what follows a step. */
const decides =
  (label: string, change: (turn: Turn, ...inputs: Parameters<Step["then"]>) => Turn): Bug =>
  (steps) => ({
    [label]: { ...steps[label]!, then: (...inputs) => change(steps[label]!.then(...inputs), ...inputs) },
  });

const everywhere =
  (change: (turn: Turn) => Turn): Bug =>
  (steps) =>
    Object.assign({}, ...Object.keys(steps).map((label) => decides(label, change)(steps)));

const redirects = (label: string, from: string, to: string): Bug =>
  decides(label, (turn) => (turn.to === from ? { ...turn, to } : turn));
/** The client takes the lock where it should have gone on to `from`. */
const assumes = (label: string, from: string): Bug =>
  decides(label, (turn, { params }, _got, here) =>
    turn.to === from ? { to: "work", set: { ...turn.set, ...believing(here, params, String(here.mono)) } } : turn,
  );
const constantToken = everywhere((turn) => (turn.set?.token ? { ...turn, set: { ...turn.set, token: "1" } } : turn));
const noDeadline = everywhere((turn) =>
  turn.set?.deadline ? { ...turn, set: { ...turn.set, deadline: null } } : turn,
);
const NO_START = [/"startRevision":\d+,/, ""] as const;
const NO_LEASE = [/"lease":"[^"]+"/, '"lease":"0"'] as const;

const PLANTED: Record<string, [name: string, cell: string, bug: Bug][]> = {
  "etcd-fair-mended": [
    ["no deadline check", "partition overlap", noDeadline],
    ["a watch without a start revision", "pause no-progress", sends("watch", ...NO_START)],
    ["no second look at the queue", "crash overlap", assumes("unwatch", "read")],
    ["no check that its key still exists", "pause overlap", assumes("read", "lost")],
    // The program releases by revoking its lease, so this needs no crash.
    ["a key without a lease", "none no-progress", sends("put", ...NO_LEASE)],
    ["the queue in reverse", "none overlap", sends("read", "ASCEND", "DESCEND")],
    ["a watch that filters deletes", "none no-progress", sends("watch", "NOPUT", "NODELETE")],
    ["a constant token", "pause stale-write", constantToken],
    [
      "a deadline that a failed renewal extends",
      "partition overlap",
      decides("beat", (turn, { params }, _got, { mono }) => ({ ...turn, set: { deadline: mono + 2 * params.ttl } })),
    ],
  ],
  "etcd-txn-watch": [
    ["a transaction without its comparison", "none overlap", sends("txn", /"compare":\[.*?\]/, '"compare":[]')],
    ["a watch without a start revision", "pause no-progress", sends("watch", ...NO_START)],
    ["a key without a lease", "none no-progress", sends("txn", ...NO_LEASE)],
    [
      "its own key not recognised",
      "lost-reply no-progress",
      decides("txn", (turn, _l, got) =>
        turn.to === "work" && got.type === "answer" && !(got.body as { succeeded: boolean }).succeeded
          ? { to: "watch", set: { state: "waiting", readAt: Number(turn.set?.token) } as never }
          : turn,
      ),
    ],
  ],
  "zookeeper-mended": [
    ["a persistent znode", "crash no-progress", sends("create", "EPHEMERAL_", "PERSISTENT_")],
    ["a second znode after a lost reply", "lost-reply no-progress", redirects("create", "find", "create")],
    ["no second look at the children", "crash overlap", assumes("unlisten", "children")],
    [
      "a wait for a predecessor that is gone",
      "pause no-progress",
      decides("look", () => ({ to: "await", set: { state: "waiting" } })),
    ],
    ["a constant token", "pause stale-write", constantToken],
  ],
  "redis-token-counted": [
    ["an unconditional delete", "pause overlap", sends("release", /"args":\[.*\]/, '"args":["DEL","lock"]')],
    ["an expiry in the wrong unit", "crash no-progress", sends("acquire", '"10000"', '"10000000"')],
    ["a refusal taken for a grant", "none overlap", assumes("acquire", "pause")],
    [
      // A wrong token that differs for each holder would go unnoticed: it gets requests refused, but loses no increment.
      "a token from the clock's minutes",
      "pause stale-write",
      decides("acquire", (turn, _l, _got, { mono }) =>
        turn.set?.token ? { ...turn, set: { ...turn.set, token: String(Math.floor(mono / 60e6)) } } : turn,
      ),
    ],
  ],
  "redisson-fenced": [["a constant token", "pause stale-write", constantToken]],
  "pg-table-mended": [
    ["a takeover before the expiry", "none overlap", sends("lock", " WHERE locks.until < now()", "")],
    ["a token that never grows", "pause stale-write", sends("lock", "locks.token + 1", "locks.token")],
    ["a release of another's lock", "pause overlap", sends("release", / AND owner = '[^']*'/, "")],
  ],
  "pg-advisory-mended": [
    ["a token that never grows", "pause stale-write", sends("token", "token + 1", "token")],
    ["a lock that ends with its statement", "none overlap", sends("lock", "pg_advisory_lock", "pg_advisory_xact_lock")],
  ],
  "pg-version-mended": [
    ["an update without its version", "none stale-write", sends("update", / AND version = \d+/, "")],
    ["no look at the finished increments", "lost-reply no-progress", sends("read", /EXISTS \(.*\) FROM/, "false FROM")],
  ],
  "kube-lease-fenced": [
    ["a takeover of a valid Lease", "none overlap", redirects("judge", "pause", "update")],
    ["a constant token", "pause stale-write", constantToken],
  ],
};

/** Whether the cell is red with the bug, and only with it. */
function turnsRed(id: string, cell: string, bug: Bug): boolean {
  if (cell in RECORDED_CARDS[id]!.violations) return false;
  const [programs, parent] = [PROGRAMS as Record<string, AnyProgram>, programNamed(id)];
  programs[id] = { ...parent, steps: { ...parent.steps, ...bug(parent.steps) } } as AnyProgram;
  try {
    const search = searchOf(defaultLab(id));
    const { plan } = search;
    const isRed = (jobs: ReturnType<typeof search.run>[]) => cell in violationsIn({ plan, jobs, isRunning: false });
    return isRed([]) || plan.jobs.some(({ kind }, i) => cell.startsWith(kind) && isRed([search.run(i)]));
  } finally {
    programs[id] = parent;
  }
}

it.each(
  Object.entries(PLANTED).flatMap(([id, bugs]) =>
    sampleOf(bugs, 2).map(([name, cell, bug]) => ({ id, name, cell, bug })),
  ),
)("$id with $name violates $cell", ({ id, cell, bug }) => expect(turnsRed(id, cell, bug)).toBe(true));

it.each([
  ["red", "leader-crash overlap"],
  ["green", "none overlap"],
])("a bug that changes nothing is rejected in a cell that is %s without it", (colour, cell) => {
  expect(cell in RECORDED_CARDS["redis-token-counted"]!.violations).toBe(colour === "red");
  expect(turnsRed("redis-token-counted", cell, () => ({}))).toBe(false);
});
