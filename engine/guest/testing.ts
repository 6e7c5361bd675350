/** The runtime, loaded for tests, and ways to run a program on it. */
import { guestAssets } from "../../scripts/build/guest-cache.ts";
import type { LabConfig } from "../labs/config.ts";
import { installGuestEngine } from "../labs/own/installed.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { ownLab } from "../verify/search/own/lab.ts";
import { compile } from "./compile.ts";
import { loadGuestEngine } from "./engine.ts";
import type { GuestEffect, GuestInput } from "./protocol.ts";

const engine = await loadGuestEngine(await guestAssets());
installGuestEngine(engine);

export const runtime = engine.interpreter;

export const START: GuestInput = { type: "start", me: "A", seed: [1, 2, 3, 4], work: 1_000, servers: [] };

export function labOfText(text: string): LabConfig {
  const own = ownLab(ALL_SYSTEMS, text);
  if ("lab" in own) return own.lab;
  throw new Error(`Line ${own.line}: ${own.untested}`);
}

/** The body is on line 3. */
export const programOf = (body: string, imports = ""): string =>
  `import { counter, critical, me, sleep, work } from "lockstep/lab"; ${imports}\nexport default async function client() {\n${body}\n}`;

/** Runs one client, with timers but without servers. */
export function effectsOf(text: string): GuestEffect[] {
  const guest = runtime.guest(compile(text));
  const due: [number, GuestInput][] = [[0, START]];
  const all: GuestEffect[] = [];
  for (let next = due.shift(); next !== undefined; next = due.sort(([a], [b]) => a - b).shift()) {
    const [mono, input] = next;
    for (const effect of guest.input(input, { mono, wall: 1_700_000_000_000 + mono })) {
      all.push(effect);
      if (effect.type === "set-timer") due.push([mono + effect.ms, { type: "due", id: effect.id }]);
      if (effect.type === "enter") due.push([mono, { type: "due", id: effect.id }]);
    }
  }
  return all;
}
