import { describe, expect, it } from "vitest";
import { LINK_LIMITS, SECOND } from "../../engine/index.ts";
import { cluster, N1 } from "../../engine/run/cases/case.ts";
import { decodeLink } from "../shared/link/link.ts";
import { encodeFile } from "../shared/link/run-file.ts";
import { withMarks } from "./link.ts";
import { outgoingRun } from "./outgoing.ts";
import type { Playback } from "./playback.ts";
import { computeInPage, linkOf } from "./testing.ts";

const RUN = { spec: cluster(1, {}), commands: [], at: 75 * SECOND, n: 5, hash: "0123456789abcdef" };

/** A playback whose clock shows 70 s of 100 s, after 5 s of warm-up. */
function playbackOf(info: object = {}, run: object | null = RUN): Playback {
  return {
    position: () => ({ at: 75 * SECOND, origin: 5 * SECOND }),
    info: () => ({ view: { tab: "log" }, isEdited: false, span: { from: 0, to: 100 * SECOND }, ...info }),
    recording: () => Promise.resolve(run),
    compute: computeInPage,
  } as unknown as Playback;
}

const storyOf = async (info: object) => (await outgoingRun(playbackOf(info)).story()).story;

describe("a run that is shared as a story", () => {
  it.each([
    [0, 100, {}],
    [40, 60, { start: 40, end: 60 }],
    [0, 20, { start: 0, end: 20 }],
    [60, 80, { start: 60, end: 70 }],
    [70, 90, {}],
  ])("with the stack from %i s to %i s proposed has the span %j", async (from, to, span) => {
    const proposed = { from: from * SECOND, to: to * SECOND };
    expect(await storyOf({ proposed })).toStrictEqual({ origin: 5, show: "stack", ...span });
  });

  it.each([
    [undefined, {}],
    [{ story: { script: {} } }, {}],
    [{ story: { hasStack: true, script: {} } }, { show: "stack" }],
    [{ story: { hasStack: true, script: { staging: { opensMembers: true } } } }, {}],
  ])("from the bundle %j has %j", async (bundle, view) => {
    expect(await storyOf({ bundle })).toStrictEqual({ origin: 5, ...view });
  });

  it("keeps its captions until the reader changes the run", async () => {
    const story = { title: "T", origin: 0, start: 0, end: 0.1 };
    const plot = { spec: RUN.spec, startsAt: 0, steps: [], endsAt: 0.2, branches: {}, script: { scenes: [] } };
    const bundle = { story: plot, replay: { endsAt: SECOND / 5 }, own: { story } };
    expect(await outgoingRun(playbackOf({ bundle })).story()).toMatchObject({ story, at: SECOND / 5 });
    expect(await storyOf({ bundle, isEdited: true })).toEqual({ origin: 5 });
    expect((await outgoingRun(playbackOf({ bundle })).recording()).story).toBeUndefined();
  });

  it.each([
    [{}, true],
    [{ isEdited: true }, false],
    [{ bundle: undefined }, false],
  ])("with %j reuses the bundle on screen: %s", async (info, isReused) => {
    const bundle = { story: { script: {}, spec: RUN.spec } };
    const shown = playbackOf({ bundle, ...info }, { ...RUN, at: SECOND / 10 });
    const result = await outgoingRun({ ...shown, position: () => ({ origin: 10_000 }) } as Playback).bundle();
    expect(result.ok && (result.value === bundle || result.value.own?.story.origin)).toBe(isReused || 0.01);
  });
});

describe("a shared run", () => {
  const crash = { type: "crash", process: N1 };

  async function opened(run: object) {
    const link = await linkOf(playbackOf({}, { ...RUN, ...run }));
    const decoded = decodeLink(link.ok ? link.value : "");
    return decoded.ok && { ...decoded.value, isTrimmed: link.isTrimmed };
  }

  it("is whole if it fits in a link", async () => {
    const commands = [{ n: 9, at: 80 * SECOND, command: crash }];
    expect(await opened({ commands })).toMatchObject({ commands, view: { tab: "log" }, isTrimmed: undefined });
  });

  it("loses the commands after the current position if it does not fit, unless it is a story with an end", async () => {
    const past = { n: RUN.n, at: RUN.at, command: crash };
    const later = Array.from({ length: LINK_LIMITS.commands }, (_, i) => ({ ...past, n: RUN.n + 1 + i }));
    const commands = [past, { ...past, at: RUN.at + 1 }, ...later];
    expect(await opened({ commands })).toMatchObject({ commands: [past], isTrimmed: true });
    const story = playbackOf({ proposed: { from: 0, to: SECOND } }, { ...RUN, commands });
    expect(await linkOf(story, "story")).toMatchObject({ ok: false, problem: { why: "too-large" } });
  });

  it("says that it leaves out more branches than a link holds, and a file keeps them all", async () => {
    const futures = Array.from({ length: LINK_LIMITS.futures + 1 }, (_, n) => ({ commands: [], n, at: n }));
    expect(await opened({ futures })).toMatchObject({ isTrimmed: true });
    const file = encodeFile({ ...RUN, futures });
    expect(file.ok && JSON.parse(await file.value.text()).futures).toHaveLength(futures.length);
  });

  it("must be open", () => expect(linkOf(playbackOf({}, null))).rejects.toThrow("an open run"));

  it("has marks if a command names a message, unless marking fails", async () => {
    const commandsOf = async (commands: object[], markMessages: () => Promise<unknown>) =>
      (await withMarks({ ...RUN, commands } as never, (task) => task({ markMessages } as never))).commands;
    const plain = [{ command: crash }];
    const dropping = [...plain, { command: { type: "drop", message: 1 } }];
    expect(await commandsOf(plain, () => Promise.resolve("marked"))).toBe(plain);
    expect(await commandsOf(dropping, () => Promise.resolve("marked"))).toBe("marked");
    expect(await commandsOf(dropping, () => Promise.reject(new Error("failed")))).toBe(dropping);
  });
});
