import { describe, expect, it } from "vitest";
import type { ProcessId } from "../../../../../engine/index.ts";
import { languageOf, loadLang } from "../../../../i18n/language.ts";
import type { Followed } from "../../../../shared/link/stack-focus.ts";
import { accountFor } from "../../../../shared/view/facts.ts";
import { etcdStack } from "../../../picture/systems/etcd/stack.ts";
import { ScriptedRun } from "../../../picture/testing.ts";
import { bandsOf } from "../../../stage/timeline/bar-bands.ts";
import { localStepsIn } from "../../debugger/local-steps.ts";
import { placeOffers, placeTools } from "./bar-tools.ts";
import { headText } from "./head-text.ts";
import details from "../etcd/details.ts";

await loadLang("en");

describe("the headline of what is followed", () => {
  const textOf = async (script: string, followed: Followed) => {
    const { view } = await ScriptedRun.of(script);
    const language = languageOf("en");
    const layers = { details, view, model: etcdStack(view, language, { followed }) };
    const text = headText(
      { layers, chain: null, incident: null, headline: { title: "Usual.", detail: "" } },
      null,
      language,
    );
    return text.title === "Usual." ? null : text;
  };
  const KEY_OF_B = { kind: "key", id: "/lock/mylock/476de523" } as const;

  it("a key names its entry and its watcher", async () => {
    expect(await textOf("run; at 0.9", KEY_OF_B)).toEqual({
      title: "B’s key: 2nd, revision 3. Entry 5 made it.",
      detail: "/lock/mylock/476de523 · Watched by C.",
    });
    expect((await textOf("run; at 13", KEY_OF_B))?.title).toBe("B’s key is not in this store.");
  });

  it("a client says what it does, and on which member", async () => {
    const text = await textOf("run; at 0.9", { kind: "client", id: "c2" });
    expect(text?.detail).toMatch(/^now: wait for a change · watch on n2/);
  });

  it("an entry has its stages", async () => {
    const text = await textOf("run; at 6; until commits", { kind: "entry", id: "1/8" });
    expect(text?.title).toBe("Entry 8: revoke A’s lease.");
    expect(text?.stages?.find(({ state }) => state === "now")?.text).toMatch(/^stored on \d of 3$/);
  });
});

describe("what a step did", () => {
  async function newsOf(settings: string, moves: string) {
    const scripted = await ScriptedRun.of(`${settings}; at 0`);
    const news = [];
    for (const move of moves.split(", ")) {
      if (move.length > 1) {
        await scripted.do(move);
        continue;
      }
      const before = scripted.view;
      const client = `c${move.charCodeAt(0) - 64}` as ProcessId;
      await scripted.debug({ do: "step-request", client, local: localStepsIn(before), rewinds: false });
      const { did, remark } = details.step({ before, after: scripted.view, client }, "en")!;
      news.push([did, remark].filter(Boolean).join(" "));
    }
    return news;
  }

  it("in the fair lock", async () => {
    expect(await newsOf("run", "A, A, A, B, B, B, A")).toEqual([
      "A has a lease, but no key yet.",
      "A’s key is in the queue.",
      "A has the lock.",
      "B has a lease, but no key yet.",
      "B’s key is in the queue.",
      "B is not first, and waits for A.",
      "A has read the counter.",
    ]);
  });

  it("in the transaction lock", async () => {
    expect((await newsOf("run program=etcd-txn-watch", "A, A, B, B")).slice(1)).toEqual([
      "A has the lock.",
      "B has a lease, but no key yet.",
      "B’s transaction changed nothing.",
    ]);
  });

  it("a step that waits for an election says so", async () => {
    const news = await newsOf("run", "A, crash n1, A, A");
    expect(news[1]).toMatch(/^A gives up\. A gave up: .*(failed|answer)/);
    expect(news[2]).toMatch(/On the way, n[23] was elected for term 2\.$/);
  });
});

it("a band names a stale belief beside a true one, and the next band names the true one", async () => {
  const looks = async (script: string) => {
    const { view } = await ScriptedRun.of(script);
    return bandsOf(accountFor(view), view.at, "en").map((row) => row.map(({ look, wordings }) => wordings[0] ?? look));
  };
  expect(await looks("run; at 2; pause A; at 9.2")).toEqual([
    ["A holds", "B holds, A stale"],
    ["asks", "n1 leads"],
  ]);
  expect((await looks("run; at 5.5; split n1 A; at 12"))[1]?.filter((words) => words !== "asks")).toEqual([
    "n1 leads",
    "n1 without quorum",
    expect.stringMatching(/^n[23] leads, n1 stale$/),
    expect.stringMatching(/^n[23] leads$/),
  ]);
});

it.each([
  [{ width: 1366 }, "crash pause partition stepThrough", "code"],
  [{ width: 1366, isStepping: true }, "crash pause partition stepBack stepThrough code", ""],
  [{ width: 1200, isStepping: true }, "crash pause stepBack", "partition stepThrough code"],
  [{ width: 360 }, "crash stepThrough", "pause partition code"],
  [{ width: 1024 }, "crash pause stepThrough", "partition code"],
  [{ width: 688, isEmbed: true }, "crash", "pause partition stepThrough code"],
  [{ width: 820, hasOwnRow: true }, "crash pause partition stepThrough", "code"],
  [{ width: 1366, hasLock: false, hasTerminals: true, hasIncidents: true }, "crash partition incidents", ""],
  [
    { width: 1366, hasLock: false, hasTerminals: true, hasIncidents: true, isPlain: true },
    "crash",
    "incidents partition",
  ],
] as const)("the bar of %j has %s", (needs, row, menu) => {
  const placed = placeTools({ isStepping: false, hasLock: true, isEmbed: false, ...needs });
  expect([placed.row.join(" "), placed.menu.join(" ")]).toEqual([row, menu]);
});

it.each([
  [1440, 2, "invites", [0, "guide"], [1]],
  [360, 1, "invites", [0], ["guide"]],
  [360, 1, "continues", ["guide"], [0]],
] as const)("at %i px, with %i repairs and a guide that %s, the bar offers %j", (width, repairs, guide, row, menu) => {
  expect(placeOffers({ width, isStepping: false, hasLock: true, isEmbed: false }, repairs, guide)).toEqual({
    row,
    menu,
  });
});

it.each([
  [1366, [0, "beforeCopy"], []],
  [360, [0], ["beforeCopy"]],
] as const)("at %i px, the crash before the copy leaves the restart its place", (width, row, menu) => {
  expect(placeOffers({ width, isStepping: false, hasLock: true, isEmbed: false }, 1, null, true)).toEqual({
    row,
    menu,
  });
});
