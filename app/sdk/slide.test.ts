import { expect, it, onTestFinished, vi } from "vitest";
import type { Stage } from "./embed.ts";
import { shareClicker } from "./slide.ts";

it.each([
  ["PageDown", "PageDown"],
  [" ", "Space"],
])("the deck sees the frame's key “%s” pressed and released, with the code %s", (key, code) => {
  const events: object[] = [];
  const globals = {
    addEventListener: () => {},
    window: { focus: () => {} },
    document: { body: { dispatchEvent: (event: object) => events.push(event) } },
    KeyboardEvent: function construct(type: string, init: object) {
      return { type, ...init };
    },
  };
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value);
  onTestFinished(() => void vi.unstubAllGlobals());
  const stage = { ready: { steps: [] }, on: (_: string, forward: (event: object) => void) => forward({ key }) };
  shareClicker(stage as unknown as Stage, new AbortController().signal);
  expect(events).toMatchObject([
    { type: "keydown", key, code },
    { type: "keyup", key, code },
  ]);
});
