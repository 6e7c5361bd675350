import { expect, it } from "vitest";
import { IMAGE_RULER } from "../../../app/views/image/text.ts";
import { languageOf } from "../../../app/i18n/language.ts";
import { trailOf } from "../../../app/views/picture/scene/trail-model.ts";
import { ScriptedRun } from "../../../app/views/picture/testing.ts";
import { pictureOf } from "../fit/pictures.ts";

it("the trail of a lost write does not begin at a card that shows a later one", async () => {
  const { view } = await ScriptedRun.of(
    "run raft; at 1; split n5; write x=1 n5; at 1.9; pause n2; write x=2 n2; at 4.2",
  );
  const { scene } = pictureOf(view, {
    room: { width: 390, height: 600 },
    language: languageOf("en"),
    ruler: IMAGE_RULER,
    hasControls: true,
  });
  const ask = scene.chain!.legs.find(({ kind }) => kind === "ask")!;
  expect(ask.text).toBe("x=1");
  expect(trailOf(scene)!.lines.map(({ id }) => id)).not.toContain(ask.id);
});
