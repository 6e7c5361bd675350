import { beforeAll, describe, expect, it } from "vitest";
import { inMicros, SECOND } from "../../../../../engine/index.ts";
import { A, at, B, C, labOf, N1, SERVERS, who } from "../../../../../engine/labs/stories/parts.ts";
import { LOG_COLUMNS_MAX, type Replay, type StackReplay } from "../../../../../engine/replay.ts";
import { ALL_SYSTEMS } from "../../../../../engine/scenario/systems.ts";
import { recordReplay } from "../../../../../engine/story/record-replay.ts";
import { cut, labPlot } from "../../../../../engine/story/scripts/locks/parts.ts";
import { STORY_MESSAGES } from "../../../stage/words/messages.ts";
import { stackAt, type StackModel } from "./model.ts";

/** A holds the lock, and C and B queue in that order. */
const LAB = labOf("etcd-fair", "mended", [who(0.1), who(0.5), who(0.3)], {
  work: 60 * SECOND,
  ttl: 3 * SECOND,
  beatFirst: SECOND,
  beatEvery: SECOND,
});
/** A's pause outlasts its lease. */
const PLOT = labPlot(LAB, 9, [
  at(0.9, { type: "pause", process: A }),
  at(4.5, { type: "resume", process: A }),
  at(5, cut(B, SERVERS)),
  at(5.5, { type: "crash", process: N1 }),
]);
const LAYOUT = { columns: 2, isThin: false, nameWidth: 0, hasRevisions: true };

let replay: Replay;

beforeAll(() => {
  replay = recordReplay(ALL_SYSTEMS, { ...PLOT, hasStack: true });
});

function modelAt(seconds: number, given: Partial<StackReplay> = {}, columns = LAYOUT.columns): StackModel {
  const layout = { ...LAYOUT, columns };
  return stackAt({ ...replay, stack: { ...replay.stack!, ...given } }, inMicros(seconds), STORY_MESSAGES.en, layout);
}

const withLab = (given: object) => ({ lab: { ...replay.stack!.lab!, ...given } });

describe("the keys", () => {
  const keysOf = ({ keys }: StackModel) => keys.map(({ name, rank, value }) => `${name}: ${rank || value}`).join(", ");

  it.each([
    [0.05, ""],
    [0.8, "A’s key: holder, C’s key: 2nd, B’s key: 3rd"],
    [4.4, "C’s key: holder, B’s key: 2nd"],
  ])("at %s s are ranked by their create revisions", (seconds, expected) => {
    expect(keysOf(modelAt(seconds))).toBe(expected);
    expect(keysOf(modelAt(seconds, { places: replay.stack!.places.toReversed() }))).toBe(expected);
  });

  it.each([
    [{ goal: "lead" }, "C’s key: holder, B’s key: 2nd"],
    [{ goal: "register" }, "C’s key: c3, B’s key: c2"],
    [{ isHolderUnknown: true }, "C’s key: c3, B’s key: c2"],
  ])("are a queue only if the lab has a known holder (%j)", (lab, expected) => {
    expect(keysOf(modelAt(4.4, withLab(lab)))).toBe(expected);
  });

  it("are left out without a lab", () => expect(modelAt(0.8, { lab: null }).keys).toEqual([]));

  it("name the entry that made them, and the key that their owner watches", () => {
    const { keys } = modelAt(0.8);
    expect(keys.map(({ entry, revision, watches }) => [entry, revision, watches])).toEqual([
      [3, 2, null],
      [5, 3, keys[0]?.id],
      [7, 4, keys[1]?.id],
    ]);
  });

  it("count a lease down on the story's clock, while there is a leader", () => {
    const { countdown, status } = modelAt(0.8).keys[0]!.lease!;
    expect([countdown?.span, status]).toEqual([3 * SECOND, "elsewhere"]);
    expect(countdown!.expiresAt! / SECOND).toBeCloseTo(3.1, 1);
    expect(modelAt(5.6).keys[0]?.lease).toMatchObject({ countdown: null, status: "uncounted" });
  });
});

describe("the clients", () => {
  it.each([
    [0.8, ["Client A, holds", "Client B, waits", "Client C, waits"]],
    [1, ["Client A, holds, paused, faulty", "Client B, waits", "Client C, waits"]],
    [4.4, ["Client A, wrong, paused, faulty, contradicted", "Client B, waits", "Client C, holds"]],
  ])("at %s s show their standing and their fault", (seconds, expected) => {
    const texts = modelAt(seconds).clients.map(({ label, tile, where, isFaulty, isTruthNews }) =>
      [label, tile.state, where, isFaulty && "faulty", isTruthNews && "contradicted"].filter(Boolean).join(", "),
    );
    expect(texts).toEqual(expected);
  });

  it("say that a crashed holder's key is still there", () => {
    const crashed = recordReplay(ALL_SYSTEMS, {
      ...labPlot(LAB, 1, [at(0.8, { type: "crash", process: A })]),
      hasStack: true,
    });
    const { clients } = stackAt(crashed, SECOND, STORY_MESSAGES.en, LAYOUT);
    expect(clients.map(({ isTruthNews }) => isTruthNews)).toEqual([true, false, false]);
  });

  it("say who is cut off", () => {
    expect(modelAt(5.2).clients.map(({ where }) => where)).toEqual(["", STORY_MESSAGES.en.split, ""]);
  });

  it("say what their program does, unless it is the user's own", () => {
    const doing = (given?: Partial<StackReplay>) => modelAt(0.8, given).clients.find(({ id }) => id === C)?.doing;
    const own = [[C, [[0, { program: "own-etcd", threads: [] }]]]] as never;
    expect(doing()).toBe("now: wait for a change");
    expect([{ clients: own }, { clients: [] }, { lab: null }].map(doing)).toEqual(["", "", ""]);
  });
});

describe("the log", () => {
  it("ends with the newest entry, in words", () => {
    const { first, columns, rows, footer } = modelAt(4.4).log;
    expect([first, columns, footer]).toEqual([7, 2, ["revision", "4", "5"]]);
    expect(rows[0]?.entries.slice(-2).map(({ label }) => label)).toEqual(["put\nB’s key", "revoke\nA’s lease"]);
    expect(rows.map(({ status, fields }) => `${status} ${fields[0]?.text}`)).toEqual([
      "leader 5",
      "follower 5",
      "follower 5",
    ]);
  });

  it("starts at the first entry, and has no more columns than a replay keeps", () => {
    expect(modelAt(0.2, {}, 1_000).log).toMatchObject({ first: 1, columns: LOG_COLUMNS_MAX });
  });

  it("counts an entry's copies on disk as it passes its stages", () => {
    const track = new Map(replay.stack!.entries).get("1/8")!;
    const progress = track.map(([time]) => modelAt(time / SECOND).progress);
    expect(progress.map(({ entry, copies, voters }) => `${entry?.stage} ${copies}/${voters}`)).toEqual([
      "proposed 0/3",
      "stored 1/3",
      "applied 3/3",
      "told 3/3",
    ]);
  });

  it("shows each member's vote after a re-election", () => {
    const heads = modelAt(8.9).heads.slice(1);
    const leader = heads.find(({ state }) => state === "leader · term 2");
    expect(heads.map(({ remark }) => remark).toSorted()).toEqual(["2 of 3 votes", `voted ${leader?.id}`]);
  });
});
