import { expect, it } from "vitest";
import { MS } from "../base/units.ts";
import { programOf } from "../guest/testing.ts";
import { guestEngineFor } from "../labs/own/installed.ts";
import { A, B, labOf, who } from "../labs/cases/parts.ts";
import { DEFAULT_CONFIG } from "./config.ts";
import { labRunConfig } from "./labs.ts";
import { divergesOnThisRuntime, type StoredRun } from "./other-runtime.ts";
import { ALL_SYSTEMS } from "./systems.ts";

const LAB = labOf("own-redis", "program", [who(0), who(0)], {}, { servers: 1 });
const SOURCE = { text: programOf(""), holder: "key", hasFixedWork: false, addresses: [] } as const;
const CURRENT = guestEngineFor(SOURCE.text).runtime;
const OLDER = { ...CURRENT, guest: "0" };

const START = { commands: [], n: 0, at: 0 };
const SOUND = { n: 0, at: 0, command: { type: "cut", links: [{ from: A, to: B }] } } as const;
/** The servers boot at time 0, so a command cannot come later and still precede every event. */
const MISFIT = { ...SOUND, at: MS };
const BROKEN = { commands: [MISFIT], n: 0, at: MS };

it.each<[string, typeof CURRENT, Partial<StoredRun>, boolean]>([
  ["another runtime's commands that fit", OLDER, { commands: [SOUND], futures: [START] }, false],
  ["another runtime's command that does not fit", OLDER, BROKEN, true],
  ["such a command after the shared moment", OLDER, { commands: [SOUND, MISFIT] }, true],
  ["such a command in another branch", OLDER, { futures: [START, BROKEN] }, true],
  ["such a command from this runtime, which is damage", CURRENT, BROKEN, false],
])("decides whether a user's program diverges: %s", (_, runtime, log, diverges) => {
  const spec = { seed: 1, config: labRunConfig({ ...LAB, source: { ...SOURCE, runtime } }) };
  expect(divergesOnThisRuntime(ALL_SYSTEMS, { spec, ...START, ...log })).toBe(diverges);
});

it("a run without a user's program does not depend on the runtime", () => {
  expect(divergesOnThisRuntime(ALL_SYSTEMS, { spec: { seed: 1, config: DEFAULT_CONFIG }, ...BROKEN })).toBe(false);
});
