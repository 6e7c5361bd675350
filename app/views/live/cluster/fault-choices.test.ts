import { beforeAll, expect, it } from "vitest";
import { DEFAULT_CONFIG, MS, type ProcessId, type RunConfig, SECOND } from "../../../../engine/index.ts";
import { ALL_SYSTEMS } from "../../../../engine/run/systems.ts";
import { createCoordinator } from "../../../../engine/worker/coordinator.ts";
import { loadLang } from "../../../i18n/language.ts";
import type { FaultTiming } from "../../../playback/playback.ts";
import { applyDelta, EMPTY_MIRROR } from "../../../shared/view/mirror.ts";
import { type ChoiceContext, type FaultChoice, linkChoices, stopChoices } from "./fault-choices.ts";

const [N1, N2] = ["n1", "n2"] as [ProcessId, ProcessId];
const ETCD: RunConfig = { ...DEFAULT_CONFIG, system: "etcd", members: 3, timing: "etcd" };
const FOR_5_S: FaultTiming = { duration: 5 * SECOND };

beforeAll(() => loadLang("en"));

async function opened(config: RunConfig) {
  const coordinator = createCoordinator(ALL_SYSTEMS, null);
  let view = applyDelta(EMPTY_MIRROR, (await coordinator.open("run", { seed: 1, config }, [], null)).delta);
  const wait = async (time: number): Promise<void> => {
    view = applyDelta(view, (await coordinator.advance("run", view.at + time, Number.POSITIVE_INFINITY)).delta);
  };
  const choose = async (choices: readonly Omit<FaultChoice, "id">[], title: string): Promise<void> => {
    const { commands, timing } = choices.find((one) => one.title === title)!;
    for (const command of commands) {
      const { refused, update } = await coordinator.dispatch("run", command, undefined, timing);
      expect(refused).toBeNull();
      view = applyDelta(view, update.delta);
    }
  };
  const context = (timing?: FaultTiming): ChoiceContext => ({ view, lang: "en", timing });
  const link = (timing?: FaultTiming) => linkChoices(context(timing), { from: N1, to: N2 }, (id) => id);
  await wait(5 * SECOND);
  return { wait, choose, context, link, view: () => view };
}

it("a one-way cut stops the direction that it names, and outlasts a timed cut of both", async () => {
  const { wait, choose, link, view } = await opened(ETCD);
  await choose(link(), "Cut one way: n1 can’t hear n2");
  expect([...view().cuts]).toEqual(["n2>n1"]);
  await choose(link(FOR_5_S), "Cut both ways");
  expect(link().map(({ title }) => title)).toEqual([
    "Reconnect",
    "Reconnect one way: n1 can hear n2",
    "Reconnect one way: n2 can hear n1",
  ]);
  await wait(6 * SECOND);
  expect([...view().cuts]).toEqual(["n2>n1"]);
  await choose(link(FOR_5_S), "Reconnect");
  expect(view().cuts.size).toBe(0);
});

it("a link that was slow for a time returns to the network's current quality", async () => {
  const { wait, choose, link, view } = await opened(ETCD);
  const quality = { ...view().network, latencyMin: 20 * MS, latencyMax: 20 * MS };
  await choose([{ title: "network", commands: [{ type: "network", quality }] }], "network");
  await choose(link(FOR_5_S), "Slow it down to 500 ms");
  expect(link().at(-1)?.title).toBe("Restore its speed");
  await wait(6 * SECOND);
  expect(view().slow.links).toEqual([]);
  for (const own of view().links.own) expect(own.quality).toEqual(quality);
});

it("a rolling restart takes down one member at a time and the leader last, even if its streams delay each exit", async () => {
  const { wait, choose, context, view } = await opened({ ...ETCD, etcd: { services: true } });
  const leader = view().status.leader!;
  await choose(stopChoices(context(), leader), "Restart one by one");
  const order = new Set<ProcessId>();
  for (let i = 0; i < 100; i++) {
    await wait(500 * MS);
    const down = [...view().members.values()].filter(({ liveness }) => liveness !== "running");
    expect(down.length).toBeLessThan(2);
    for (const { id } of down) order.add(id);
  }
  expect([...order]).toEqual([...view().memberIds.filter((id) => id !== leader), leader]);
  expect([...view().members.values()].map(({ incarnation }) => incarnation)).toEqual([2, 2, 2]);
});

it("the Raft page's members have no graceful stop", async () => {
  expect(stopChoices((await opened(DEFAULT_CONFIG)).context(), N1)).toEqual([]);
});
