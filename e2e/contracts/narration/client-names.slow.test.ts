/** A numbered client is called by its letter. Its id may appear only in the data that it has written. */
import { expect, it } from "vitest";
import { stillFaces } from "../../../app/features/export/draw/stack/picture.ts";
import { IMAGE_RULER } from "../../../app/views/image/text.ts";
import { languageOf, loadLang } from "../../../app/i18n/language.ts";
import type { Mirror } from "../../../app/shared/view/mirror.ts";
import { watchRows } from "../../../app/views/live/store/rows.ts";
import { leaseState, watchRow } from "../../../app/views/live/store/store-model.ts";
import { marksIn } from "../../../app/views/picture/marks/face-tree.ts";
import { describeStack, ScriptedRun } from "../../../app/views/picture/testing.ts";
import { MS } from "../../../engine/index.ts";
import { pictureOf } from "../fit/pictures.ts";
import { ROOM } from "./stack/shown.ts";

await Promise.all([loadLang("en"), loadLang("zh-CN")]);

/** A value of the load, such as `c2.1.4`, begins with its writer's id. */
const ID = /\bc\d+\b(?!\.\d|\.?…)/;

function textsIn(view: Mirror, lang: "en" | "zh-CN"): string[] {
  const { etcd } = view;
  const picture = pictureOf(view, { room: ROOM, language: languageOf(lang), ruler: IMAGE_RULER, hasControls: true });
  const drawn = marksIn(stillFaces(picture)).flatMap((mark) => (mark.is === "text" ? mark.lines.join("") : []));
  const inGrid = !etcd
    ? []
    : [
        ...[...etcd.watches.values()].map((watch) => watchRow(watch, { view, etcd, lang }).card?.name ?? ""),
        ...[...etcd.leases.values()].map((lease) => leaseState(lease, { view, etcd, lang }).owner?.name ?? ""),
      ];
  return [...describeStack(view, lang), ...drawn, ...inGrid];
}

it.each([
  ["run etcd services=off clients=3; at 2", "C’s watch fires"],
  ["run raft clients=3; at 1; write x=1", "A sends x=1"],
  ["run; at 0.5", "B wakes"],
])("%s", async (script, named) => {
  const scripted = await ScriptedRun.of(script);
  const said = new Set<string>();
  for (let i = 0; i < 80; i++) {
    await scripted.advance(scripted.view.at + 73 * MS);
    for (const text of textsIn(scripted.view, i % 4 === 3 ? "zh-CN" : "en")) said.add(text);
  }
  expect([...said].filter((text) => ID.test(text))).toEqual([]);
  expect([...said].join("\n")).toContain(named);
});

it("the store finds a watch by its client's letter", async () => {
  const { etcd } = (await ScriptedRun.of("run etcd services=off clients=3; at 8")).view;
  expect(watchRows(etcd!, "C").rows.map(({ client }) => client)).toContain("c3");
});
