import { expect, it } from "vitest";
import { headless, lease, replayed, SPEC } from "../../e2e/fixtures/gateway/test-session.ts";
import * as m from "../systems/etcd/core/api/messages.ts";
import { create } from "../systems/etcd/core/api/proto.ts";
import { FILE_LIMITS, runFileOf } from "../run/run-file.ts";
import { vocabulary } from "./faults/grammar.ts";

type Test = Awaited<ReturnType<typeof headless>>;

const faults = ({ notices }: Test): string[] =>
  notices.flatMap((one) => ("fault" in one ? [`${one.time} ${one.type} ${one.targets.join()}`] : []));
const put = (key: string) => create(m.RequestOp, { requestPut: create(m.PutRequest, { key }) });

it("logs starts and ends on the clock of the fault lines", async () => {
  const test = await headless("at 1s, crash n3 for 500ms\n250ms later, isolate client B for 1s\nat 1h, crash n1");
  await test.pass(3_000);
  expect(faults(test)).toEqual(["1 injected n3", "1.25 injected B", "1.5 ended n3", "2.25 ended B"]);
  expect(test.run.injector.untriggered.map(({ label }) => label)).toEqual(["at 1h, crash n1"]);
});

it("a temporary partition does not end a permanent one", async () => {
  const test = await headless(
    "when a client holds the lock, cut off the holder\n100ms later, cut off every member for 100ms",
  );
  await test.lock(1, 3);
  await test.pass(500);
  expect(await test.ask(1, "KV/Put", { key: "k" })).toBe("");
  expect(await test.ask(2, "KV/Put", { key: "k" })).not.toBe("");
  expect(test.faulted).toEqual(["p1"]);
  test.run.command({ type: "heal" });
  await test.pass(20);
  expect(test.faulted).toEqual([]);
});

it("new processes avoid a fault on one client, but not a later one on every client", async () => {
  const test = await headless("at 1s, isolate client B for 1s\nat 2s, delay every client by 5ms");
  await test.pass(1_500);
  expect(test.faulted).toEqual(["p2"]);
  await test.pass(1_000);
  expect([faults(test).length, test.faulted]).toEqual([3, []]);
});

it("conditions see every key and the whole value", async () => {
  const long = "v".repeat(100);
  const test = await headless(`when key /z exists and key /a is missing, crash n3\nwhen key /z is ${long}1, crash n2`);
  await test.ask(1, "KV/Put", { key: "/a" });
  for (const batch of [0, 1, 2, 3])
    await test.ask(1, "KV/Txn", { success: Array.from({ length: 100 }, (_, i) => put(`/k${batch}/${i}`)) });
  await test.ask(1, "KV/Put", { key: "/z", value: `${long}2` });
  expect(faults(test)).toEqual([]);
  await test.ask(1, "KV/DeleteRange", { key: "/a" });
  expect(faults(test)).toEqual([expect.stringContaining("injected n3")]);
});

it("injects every kind of fault, and the record replays", async () => {
  const fill = (form: string): string =>
    form
      .replace(/MEMBER|TARGET/, "n3")
      .replace("TARGET", "every client")
      .replace("CLIENT", "client B")
      .replace("TIME", "5ms")
      .replace("PERCENT", "9%");
  const triggerOf = (form: string, i: number): string =>
    /request|reply|lease|caller/.test(form) ? "when A calls Put" : `at ${i + 1}s`;
  const lines = vocabulary(SPEC.config)["FAULT"]?.map((form, i) => `${triggerOf(form, i)}, ${fill(form)}`) ?? [];
  const test = await headless(
    [...lines, "every 1500ms, heal", "whenever n3 is down for 1500ms, restart n3"].join("\n"),
  );
  await test.lock(2, 60);
  await test.ask(1, "KV/Put", { key: "k", lease: lease(2) });
  await test.pass((lines.length + 5) * 1_000);
  expect([lines.length > 10, test.run.injector.untriggered]).toEqual([true, []]);
  expect(replayed(test.run.record).hash).toBe(test.run.record.hash);
});

it.each([
  ["bytes", { bytes: 20_000 }],
  ["commands", { commands: 5 }],
  ["events", { events: 500 }],
])("at the limit of %s it warns, keeps serving, and keeps a record that replays", async (_, limit) => {
  const limits = { ...FILE_LIMITS, ...limit };
  const test = await headless("", limits);
  for (let i = 0; i < 30; i += 1)
    expect(await test.ask(1, "KV/Put", { key: "k", value: '\0\xff"'.repeat(200) })).not.toBe("");
  const { record } = test.run;
  expect(test.notices).toMatchObject([
    { type: "warning", message: expect.stringContaining("the recording hit its size limit") },
  ]);
  expect(test.run.commands.length).toBeLessThan(30);
  expect(Buffer.byteLength(runFileOf(record))).toBeLessThan(limits.bytes + 1_000);
  expect(replayed(record).hash).toBe(record.hash);
});

it("takes snapshots when large values fill the logs", async () => {
  const test = await headless("", { ...FILE_LIMITS, bytes: 32 * 80_000 });
  for (let revision = 2; revision < 11; revision += 1) {
    await test.ask(1, "KV/Put", { key: "k", value: "v".repeat(10_000) });
    await test.ask(1, "KV/Compact", { revision });
  }
  expect(test.run.commands.filter(({ command }) => command.type === "snapshot")).toHaveLength(3);
  expect(replayed(test.run.record).hash).toBe(test.run.record.hash);
});
