import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import type { Scene } from "../scene.ts";
import { layoutOf } from "../scene/layout.ts";
import { ScriptedRun } from "../testing.ts";
import { Logs } from "./logs.tsx";

it.each([
  ["run etcd", true],
  ["run etcd writer=on", false],
  ["run writer=on", false],
])("in “%s”, whether the logs slide is %s", async (settings, slides) => {
  const { view } = await ScriptedRun.of(`${settings}; at 3`);
  const layout = layoutOf({ width: 1_200, height: 600 }, { members: 3, clients: 3, keys: 3 });
  const scene = { view, layout, faces: { raft: { logs: [], foot: null } } } as unknown as Scene;
  expect(!renderToStaticMarkup(<Logs scene={scene} />).includes("--slide:0s")).toBe(slides);
});
