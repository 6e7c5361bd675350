import { describe, expect, it } from "vitest";
import { MS, type ProcessId } from "../../../engine/index.ts";
import { Run } from "../../../engine/run/run.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { languageOf, loadLang } from "../../i18n/language.ts";
import { specOf } from "../../playback/live/open-url.ts";
import { applyDelta, EMPTY_MIRROR, type Mirror } from "../../shared/view/mirror.ts";
import { connectedMembers, lostMember } from "./model/connections.ts";
import { etcdStack } from "./systems/etcd/stack.ts";
import { hopOf, hopsOf } from "./model/hops.ts";
import { ScriptedRun } from "./testing.ts";
import { marksIn } from "./marks/face-tree.ts";
import { bracketFace } from "./faces/bracket.ts";
import { type Box, centreOf, distance, endOf, type Point } from "./marks/geometry.ts";
import { routeOf } from "./scene/hop-routes.ts";
import { layoutOf } from "./scene/layout.ts";
import { memberContents } from "./systems/raft/member-content.ts";
import { type Scene, sceneOf } from "./scene.ts";
import { countsOf } from "./scene-content.ts";
import { Ruler } from "./marks/text-fit.ts";
import { tokenContents } from "./scene/token-content.ts";
import { trailOf } from "./scene/trail-model.ts";

await loadLang("en");

const WIDE = { width: 1360, height: 558 };
const PHONE = { width: 366, height: 480 };
const ruler = new Ruler((text) => 0.6 * text.length);
const FIVE = "run servers=5 clients=5";

function sceneIn(view: Mirror, room = WIDE, pointed: string | null = null): Scene {
  const language = languageOf("en");
  const model = etcdStack(view, language);
  const layout = layoutOf(room, countsOf(view, view.lab!, model, model.chain));
  const options = { chain: model.chain, hops: hopsOf(view), pointed: pointed as ProcessId };
  return sceneOf({ view, model, layout, language, ruler }, view.lab!, options);
}

const sceneAfter = async (script: string, room = WIDE) => sceneIn((await ScriptedRun.of(script)).view, room);
const links = (scene: Scene) => scene.links.map(({ from, to, look }) => `${from} ${to} ${look}`);
const cells = ({ logs }: Scene) => logs.map((log) => `${log.cells.at(-1)?.verb[0]} ${log.cells.at(-1)?.name}`.trim());
const counts = ({ members }: Scene) =>
  members.flatMap(({ id, count }) => (count ? `${id} ${count.figure[0]} ${count.what[0]}` : []));
const beats = (scene: Scene) => scene.links.flatMap(({ to, hasHeartbeats }) => (hasHeartbeats ? to : []));

describe("members and links", () => {
  it("heartbeats flow only where the trace delivers them", async () => {
    expect(beats(await sceneAfter("run; at 0.9"))).toEqual(["n2", "n3"]);
    expect(beats(await sceneAfter("run; at 0.9; crash n1"))).toEqual([]);
    expect(beats(await sceneAfter("run; at 0.9; cut n1 n3"))).toEqual(["n2"]);
    expect(beats(await sceneAfter("run; at 0.9; pause n2"))).toEqual(["n3"]);
    expect(beats(await sceneAfter("run; at 0.9; pause n1; at 1.2"))).toEqual([]);
  });

  it.each(["paper", "wide", "etcd"] as const)(
    "with the %s timing, a ring drains before every election",
    async (timing) => {
      for (let seed = 1; seed <= 12; seed++) {
        const run = new Run(specOf({ sandbox: "etcd", services: false, timing }, seed), [], undefined, ALL_SYSTEMS);
        const look = async (at: number) => {
          await run.advance(at);
          return applyDelta(EMPTY_MIRROR, run.keyframe());
        };
        let view = await look(4_000 * MS);
        let drained = 0;
        expect(memberContents(view, null, "en").map(({ draining }) => draining)).toEqual([null, null, null]);
        run.command({ type: "crash", process: view.status.leader! });
        while (view.candidacies.every(({ from }) => from < 4_000 * MS)) {
          drained += Number(memberContents(view, null, "en").some(({ draining }) => draining !== null));
          view = await look(view.at + 5 * MS);
        }
        expect(drained, `seed ${seed}`).toBeGreaterThan(2);
      }
    },
  );

  it("a wire moves with its client's connection, which only renewals use", async () => {
    const wires = async (script: string) =>
      (await sceneAfter(script)).wires.map(({ id, look }) => (look === "wire" ? id : `${id} ${look}`));
    expect(await wires("run; at 0.9")).toEqual(["c1 n1", "c2 n2", "c3 n3"]);
    expect(await wires("run; at 0.9; crash n1 B")).toEqual(["c1 n1 broken", "c2 n2 broken", "c3 n3"]);
    expect(await wires("run; at 0.9; crash n1; at 5.5")).toEqual([
      expect.stringMatching(/c1 n[23]$/),
      "c2 n2",
      "c3 n3",
    ]);
  });

  it("a deposed leader is alone with its stuck entry, and so is its client", async () => {
    const scene = await sceneAfter("run; at 5.5; split n1 A; at 6.75");
    expect(scene.members.map(({ look, term, isAlone }) => [look, term, isAlone])).toEqual([
      ["isolated", 1, true],
      ["follower", 2, false],
      ["leader", 2, false],
    ]);
    expect(counts(scene)).toEqual(["n1 1 of 3 stuck", "n3 2 of 3 committed"]);
    expect(cells(scene)).toEqual(["revoke lease A", "no-op", "no-op"]);
    expect(scene.cards.map(({ fault }) => fault?.[0])).toEqual(["reaches only n1", undefined, undefined]);
    expect(trailOf(scene)?.numbers.map(({ n, isFailed }) => [n, isFailed])).toEqual([
      [1, false],
      [2, true],
    ]);
  });

  it("the members around an isolated one say that they reach each other", async () => {
    const scene = await sceneAfter("run; at 5.5; split n2; at 6.65");
    expect(scene.members.map(({ note }) => note?.wordings[0])).toEqual(["reaches n3", undefined, "reaches n1"]);
    expect(links(scene)).toEqual(["n1 n2 cut", "n1 n3 leads", "n2 n3 cut"]);
  });

  it("a one-way cut points the way that is cut", async () => {
    expect(links(await sceneAfter("run; at 0.9; cut-one-way n3 n1"))).toContain("n3 n1 one-way");
  });

  it("a split vote has two tallies and five links, and a member that is pointed at has all of its own", async () => {
    const { view } = await ScriptedRun.of(`${FIVE}; at 1; crash n5; slow n1 n3 8; at 1.99; time-out n1 n4; at 2.016`);
    const scene = sceneIn(view);
    expect(counts(scene)).toEqual(["n1 2 of 5 votes", "n4 2 of 5 votes"]);
    expect(scene.members[0]?.tally).toEqual(["granted", "granted", "refused", "refused", "asked"]);
    expect(links(scene)).toEqual(["n2 n1 votes", "n1 n3 asks", "n1 n4 asks", "n4 n2 asks", "n3 n4 votes"]);
    expect(links(sceneIn(view, WIDE, "n2")).filter((link) => link.includes("n2"))).toHaveLength(4);
  });

  it("a tally goes a second after its election", async () => {
    const tallies = async (at: number) =>
      (await sceneAfter(`run; at 2; crash n1; at ${at}`)).members.flatMap(({ tally }) => tally);
    expect([await tallies(3.5), await tallies(4.5)]).toEqual([["granted", "granted", "asked"], []]);
  });
});

describe("cards, keys and cells", () => {
  it("a client keeps its last words between its turns", async () => {
    const scripted = await ScriptedRun.of("run; at 6");
    const stateOfA = (): string | undefined => scripted.view.lab!.clients[0]?.state;
    for (let ms = 0; ms < 2_000 && stateOfA() !== "not-started"; ms++) await scripted.advance(scripted.view.at + MS);
    expect(stateOfA()).toBe("not-started");
    expect(sceneIn(scripted.view).cards[0]?.says[0]).toBe("I am done.");
  });

  it("two believers get their stamps, and Raft fades for two seconds", async () => {
    const scene = await sceneAfter("run; at 2; pause A; at 9.2");
    expect(scene.cards.map(({ stamp }) => stamp?.wordings[0])).toEqual([
      "No. Expired 1 s ago",
      "Yes, for 7 s more",
      undefined,
    ]);
    expect(scene.keys.map(({ letter, holds }) => [letter, holds])).toEqual([
      ["B", true],
      ["C", false],
    ]);
    expect([scene.isRaftFaded, (await sceneAfter("run; at 2; pause A; at 10.5")).isRaftFaded]).toEqual([true, false]);
  });

  it("a transaction's outcome shows on a member only once it has applied it", async () => {
    const scene = await sceneAfter("run program=etcd-txn-watch; at 0.165");
    expect([scene.store.form, ...cells(scene)]).toEqual(["single", "try to put B", "try to put B", "try to put B"]);
    expect(scene.logs.map((log) => log.cells.at(-1)?.outcome)).toEqual(["cross", null, null]);
  });

  it("clients and keys that have no place are counted", async () => {
    const { cards, tiles, keys, store } = await sceneAfter("run servers=9 clients=12; at 1.5");
    expect([cards.length, tiles.length, keys.length, store.keys.length]).toEqual([4, 8, 4, 12]);
  });

  it("the first visible entry of each term names it", async () => {
    const { logs } = await sceneAfter("run; at 2; crash n1; at 4");
    expect(logs[2]?.cells.flatMap(({ namesTerm, index, term }) => (namesTerm ? `${index} t${term}` : []))).toEqual([
      "3 t1",
      "8 t2",
    ]);
  });
});

const textsOf = (faces: unknown) =>
  marksIn(faces)
    .flatMap((mark) => (mark.is === "text" ? mark.lines.join("") : []))
    .join("|");

describe("what is missing", () => {
  const places = ({ keys }: Scene) => keys.map(({ is, letter, isOrphan }) => `${isOrphan ? "orphan" : is} ${letter}`);

  it.each([
    ["a handover", "at 6; until wakes", ["deleted A", "key B", "key C"], 1],
    ["an expiry", "at 2; pause A; at 8; until wakes", ["deleted A", "key B", "key C"], 1],
    ["the end of the trail", "at 6.4", ["key B", "key C"], 0],
    ["a grant", "at 0.145", ["key A", "lease B"], 0],
    ["a lost quorum", "at 0.5; crash n1 n2; at 12.5; restart n1; at 15", ["orphan A", "key B", "key C", "key A"], 0],
  ])("the store after %s", async (_, script, expected, bay) => {
    const scene = await sceneAfter(`run; ${script}`, { width: 944, height: 500 });
    expect(places(scene)).toEqual(expected);
    expect(scene.faces.store?.bay?.box).toEqual(scene.layout.keys[bay]);
  });

  it("a long queue keeps the deleted key and the holder in sight, and counts the rest", async () => {
    const scene = await sceneAfter("run clients=8; at 6; until wakes", PHONE);
    expect([places(scene), scene.faces.store?.more?.count]).toEqual([["deleted A", "key B"], 6]);
  });

  it("each card names the member that it has lost", async () => {
    const { faces } = await sceneAfter("run; at 2; crash n1 n2 n3; at 2.5");
    expect(textsOf(faces.clients?.cards)).toMatch(/lost.*n1.*lost.*n2.*lost.*n3/);
  });

  it("a wire stays cut after its client has given up on it", async () => {
    const { wires } = await sceneAfter("run; at 1; cut C n1 n2 n3; at 40");
    expect(wires.filter(({ id }) => id.startsWith("c3")).map(({ look }) => look)).toContain("cut");
  });

  it("a client that has not heard of its member's crash does not mend the connection by using it", async () => {
    const { view } = await ScriptedRun.of("run; at 1; cut C n3; crash n3; at 1.5; restart n3; at 2.4");
    expect([connectedMembers(view, "c3" as ProcessId), lostMember(view, "c3" as ProcessId)]).toEqual([[], "n3"]);
  });

  it("a client that has just restarted has lost no member", async () => {
    const { view } = await ScriptedRun.of("run; at 2; crash C; at 3; restart C");
    expect(lostMember(view, "c3" as ProcessId)).toBeUndefined();
  });

  it("every watch has a wire to its member, and a terminal's ends with its command", async () => {
    const scripted = await ScriptedRun.of("run etcd; at 5; type get a; at 6");
    expect([connectedMembers(scripted.view, "c1" as ProcessId), lostMember(scripted.view, "c1" as ProcessId)]).toEqual([
      [],
      undefined,
    ]);
    for (const line of ["type watch a", "at 7", "crash n2", "at 15"]) await scripted.do(line);
    const watches = [...scripted.view.etcd!.watches.values()].filter(({ state }) => state !== "cancelled");
    expect(watches.map(({ client }) => client).sort()).toEqual(["api-1", "c1", "proxy"]);
    for (const { client, member } of watches) expect(connectedMembers(scripted.view, client)).toContain(member);
  });
});

describe("what the lock protects", () => {
  it.each([
    ["run; at 1", false],
    ["run; at 2; pause A; at 7", false],
    ["run; at 2; pause A; at 9.2", true],
    ["run fenced=on; at 1", true],
  ])("“%s” speaks of fencing: %s", async (script, speaks) => {
    const said = textsOf((await sceneAfter(script)).faces.clients);
    expect([said.includes("shared counter: 0"), /token/.test(said), /fenc/.test(said)]).toEqual([true, speaks, speaks]);
  });

  it("two believers show both tokens at every width", async () => {
    const { view } = await ScriptedRun.of("run; at 38; pause A; at 46");
    const tokens = view.lab!.clients.flatMap(({ believes, token }) => (believes ? token : []));
    expect(tokens.map((token) => token?.length)).toEqual([2, 2]);
    for (let width = 296; width < 1400; width += 23) {
      const said = textsOf(sceneIn(view, { width, height: 480 }).faces.clients?.cards);
      expect(said.match(/(?<=token |#)\d+/g), `${width} px`).toEqual(tokens);
    }
  });

  it("the holder's write travels before the counter changes", async () => {
    const scene = await sceneAfter("run; at 6.077");
    expect([tokenContents(scene)[0]?.text, scene.head?.chip?.name]).toEqual(["A writes 1", "shared counter: 0"]);
  });
});

describe("what travels", () => {
  const isIn = ({ x, y }: Point, box: Box, slack: number) =>
    x >= box.x - slack && x <= box.x + box.width + slack && y >= box.y - slack && y <= box.y + box.height + slack;

  it("a handover leaves five numbers, and its count goes on past a majority", async () => {
    const scene = await sceneAfter("run; at 6; until wakes; until done");
    expect(trailOf(scene)?.numbers.map(({ n }) => n)).toEqual([1, 2, 3, 4, 5]);
    expect(counts(scene)).toEqual(["n1 3 of 3 confirmed"]);
    expect(counts(await sceneAfter("run; at 5; crash n3; at 6; until wakes"))).toEqual(["n1 2 of 3 a majority"]);
  });

  it("no number covers the label that joins two believers", async () => {
    const run = await ScriptedRun.of("run; at 2; pause A; at 8; until wakes; until done");
    // A story keeps the expiry's trail until B knows that it holds the lock.
    const { chain } = sceneIn(run.view);
    await run.do("at 9.2");
    for (const width of [336, 366, 500, 656, 960, 1360]) {
      const scene = sceneOf(sceneIn(run.view, { width, height: 480 }), run.view.lab!, { chain, hops: [] });
      const label = bracketFace(scene)!.label.box;
      const covering = scene.faces.numbers.map(({ box }) => isIn(centreOf(box), label, 12));
      expect(covering, `${width} px`).toEqual([false, false, false, false, false]);
    }
  });

  it.each([
    ["a handover", "run; at 6.07", WIDE],
    ["a handover on a phone", "run; at 6.07", PHONE],
    ["an expiry", "run; at 2; pause A; at 8; until copies", PHONE],
    ["an election", "run; at 2; crash n1; until timer", WIDE],
    ["five members", `${FIVE}; at 6; until asks`, WIDE],
  ])("each token of %s ends at the thing that it changes", async (_, script, room) => {
    const scripted = await ScriptedRun.of(script);
    const kinds = new Set<string>();
    for (let i = 0; i < 50; i += 1) {
      const scene = sceneIn(scripted.view, room);
      const { view, layout, first, hops } = scene;
      for (const token of tokenContents(scene)) {
        const { to, kind, stop } = hops.find(({ id }) => id === token.id)!;
        if (stop !== undefined || to.is === "store") continue;
        const lane = layout.lanes[view.memberIds.indexOf(to.id)];
        const card = layout.cards[scene.cards.findIndex(({ id }) => id === to.id)];
        const outside = to.is === "resource" ? scene.head?.chip?.box : card;
        const target = lane === undefined ? outside : to.is === "cell" ? lane?.cells[to.index - first] : lane?.box;
        expect(isIn(endOf(token.path), target!, 1), `${kind} at ${view.at}`).toBe(true);
        kinds.add(kind);
      }
      await scripted.advance(view.at + MS);
    }
    expect(kinds.size).toBeGreaterThanOrEqual(3);
  });

  it("a deletion goes to the place that its key had, and a put to the queue's end", async () => {
    const placeOf = async (script: string) => {
      const scene = await sceneAfter(script);
      const leg = [...scene.view.etcd!.legs.values()].findLast(({ kind }) => kind === "apply")!;
      const end = endOf(routeOf(scene, hopOf(leg, scene.view))!.path);
      return scene.layout.keys.findIndex((box) => isIn(end, box, 3));
    };
    expect([await placeOf("run; at 6; until wakes"), await placeOf("run; at 0.28")]).toEqual([0, 2]);
  });

  it("an expiry does not start in the store of a member that is cut off", async () => {
    const scene = await sceneAfter("run; at 2; pause A; split n3; at 8; until copies");
    const model = etcdStack(scene.view, scene.language, { member: "n3" as ProcessId });
    expect(trailOf({ ...scene, model })?.lines[0]?.path[0]).toEqual(scene.layout.lanes[0]!.disc);
  });

  it("a request stops before the break in its wire", async () => {
    const scene = await sceneAfter("run; at 6.07; cut A n1; at 6.09");
    const ask = tokenContents(scene).find(({ kind }) => kind === "ask");
    const wire = scene.wires[0]!;
    expect([wire.look, ask?.span]).toEqual(["cut", null]);
    expect(distance(endOf(ask!.path), wire.breakAt)).toBeCloseTo(22);
  });
});
