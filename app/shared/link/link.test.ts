import { deflateRawSync } from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  type Command,
  DEFAULT_CONFIG,
  DRIFT_PPM_MAX,
  ENGINE_VERSION,
  HASH_RECIPE,
  LINK_LIMITS,
  HOUR,
  isProcessId,
  LATENCY_MAX,
  type Recorded,
  type RunConfig,
  VALUE_LENGTH_MAX,
} from "../../../engine/index.ts";
import { PACKED_BYTES_MAX, UNPACKED_BYTES_MAX } from "./fragment.ts";
import { AT_MAX_US } from "./annotation-schema.ts";
import { decodeLink, encodeLink } from "./link.ts";

const { commands: COMMANDS_MAX, events: EVENTS_MAX } = LINK_LIMITS;
const HASH = "0123456789abcdef";
const plain = { v: ENGINE_VERSION, seed: 1, config: DEFAULT_CONFIG, commands: [], at: 5, n: 2, hash: HASH };

/** A link that says whatever it is told, as a stranger would make it. */
function forge(body: unknown): string {
  return forgeText(JSON.stringify(body));
}

function forgeText(text: string): string {
  return `#s=1.${deflateRawSync(Buffer.from(text)).toString("base64url")}`;
}

const N1 = "n1";
const C1 = "c1";
if (!isProcessId(N1) || !isProcessId(C1)) throw new Error("these are ids");
const ids = fc.constantFrom<string[]>("n1", "n2", "n9", "c1").filter(isProcessId);
const span = fc
  .tuple(fc.integer({ min: 1, max: LATENCY_MAX }), fc.integer({ min: 1, max: LATENCY_MAX }))
  .map(([a, b]) => ({ min: Math.min(a, b), max: Math.max(a, b) }));
const perMillion = fc.integer({ min: 0, max: 1_000_000 });
const quality = fc.record({
  span,
  lossPerMillion: perMillion,
  duplicatePerMillion: perMillion,
  reorderPerMillion: perMillion,
});
const linkQuality = quality.map(({ span: { min, max }, ...rest }) => ({ latencyMin: min, latencyMax: max, ...rest }));
const diskQuality = fc
  .record({ span, tornWrites: fc.boolean() })
  .map(({ span: { min, max }, tornWrites }) => ({ fsyncMin: min, fsyncMax: max, tornWrites }));
const ends = fc.record({ from: ids, to: ids });
const message = fc.integer({ min: 1, max: Number.MAX_SAFE_INTEGER });
const value = fc.string({ minLength: 1, maxLength: 100, unit: "binary" }).filter((text) => text.length <= 100);

function about<const Type extends string>(type: Type) {
  return fc.record({ type: fc.constant(type), process: ids });
}

function aboutMessage<const Type extends string>(type: Type) {
  return fc.record({ type: fc.constant(type), message });
}

function aboutLinks<const Type extends string>(type: Type) {
  return fc.record({ type: fc.constant(type), links: fc.array(ends, { maxLength: 20 }) });
}

const command: fc.Arbitrary<Command> = fc.oneof(
  about("crash"),
  about("restart"),
  about("pause"),
  about("resume"),
  about("wipe"),
  fc.record({ type: fc.constant("corrupt" as const), process: ids, back: message }),
  aboutMessage("hold"),
  aboutMessage("release"),
  aboutMessage("drop"),
  aboutMessage("duplicate"),
  aboutLinks("cut"),
  aboutLinks("mend"),
  fc.record({ type: fc.constant("partition" as const), groups: fc.array(fc.array(ids, { maxLength: 9 })) }),
  fc.record({ type: fc.constant("heal" as const) }),
  fc.record({ type: fc.constant("network" as const), quality: linkQuality }),
  fc.record({ type: fc.constant("link" as const), link: ends, quality: linkQuality }),
  fc.record({ type: fc.constant("disk" as const), process: ids, quality: diskQuality }),
  fc.record({
    type: fc.constant("clock" as const),
    process: ids,
    driftPpm: fc.integer({ min: -DRIFT_PPM_MAX, max: DRIFT_PPM_MAX }),
    jumpUs: fc.integer({ min: -HOUR, max: HOUR }),
  }),
  fc.record({ type: fc.constant("write" as const), client: ids, member: fc.option(ids), value }),
  fc.record({ type: fc.constant("panic" as const), process: ids, message: fc.string(), stack: fc.string() }),
);

const commands: fc.Arbitrary<readonly Recorded[]> = fc
  .array(
    fc.record({ n: fc.integer({ min: 0, max: EVENTS_MAX }), at: fc.integer({ min: 0, max: AT_MAX_US }), command }),
    { maxLength: 30 },
  )
  .map((list) => {
    const ns = list.map(({ n }) => n).toSorted((a, b) => a - b);
    const ats = list.map(({ at }) => at).toSorted((a, b) => a - b);
    return list.map((recorded, i) => ({ ...recorded, n: ns[i] ?? 0, at: ats[i] ?? 0 }));
  });

const config: fc.Arbitrary<RunConfig> = fc.record({
  members: fc.integer({ min: 1, max: 9 }),
  timing: fc.constantFrom("paper", "wide", "etcd"),
  preVote: fc.boolean(),
  checkQuorum: fc.boolean(),
  network: linkQuality,
  disk: diskQuality,
  clients: fc.integer({ min: 0, max: 3 }),
  snapshotEntries: message,
  etcd: fc.record({ authTokenTtl: message, quotaBytes: message }),
});

describe("a link", () => {
  it("decodes to the run that it was encoded from", async () => {
    await fc.assert(
      fc.property(
        fc.record({
          spec: fc.record({ seed: fc.maxSafeNat(), config }),
          commands,
          at: fc.integer({ min: 0, max: AT_MAX_US }),
          n: fc.integer({ min: 0, max: EVENTS_MAX }),
          hash: fc.constant(HASH),
        }),
        async (run) => {
          const link = await encodeLink({ ...run, view: { speed: "max" } });
          if (!link.ok) throw new Error(JSON.stringify(link.problem));
          const back = decodeLink(`https://example.org/a/?x=1#${link.value}`);
          const shared = { ...run, version: ENGINE_VERSION, recipe: HASH_RECIPE, view: { speed: "max" } };
          expect(back).toEqual({ ok: true, value: shared }); // fast-check also makes objects without a prototype
        },
      ),
      { numRuns: 60 },
    );
  });

  it("stays short: 200 commands fit in 4,000 characters", async () => {
    const list = Array.from({ length: 200 }, (_, i) => ({
      n: i * 40,
      at: i * 90_000,
      command: { type: i % 2 === 0 ? ("crash" as const) : ("restart" as const), process: i % 3 === 0 ? N1 : C1 },
    }));
    const link = await encodeLink({
      spec: { seed: 7, config: DEFAULT_CONFIG },
      commands: list,
      at: 1,
      n: 1,
      hash: HASH,
    });
    expect(link.ok && link.value.length).toBeLessThan(4_000);
  });

  it("is not created if it could not be opened again", async () => {
    const run = { spec: { seed: -1, config: DEFAULT_CONFIG }, commands: [], at: 0, n: 0, hash: HASH };
    expect(await encodeLink(run)).toStrictEqual({ ok: false, problem: { why: "not-valid", path: "seed" } });
  });
});

describe("a link from a newer release", () => {
  it.each([
    ["a field more", { title: "x" }],
    ["a setting more", { config: { ...DEFAULT_CONFIG, witnesses: 1 } }],
    ["another system", { config: { ...DEFAULT_CONFIG, system: "consul" } }],
    ["another command", { commands: [{ n: 0, at: 0, command: { type: "flood" } }] }],
    ["a later engine and a wider range", { v: ENGINE_VERSION + 1, config: { ...DEFAULT_CONFIG, members: 11 } }],
    ["bytes from outside", { outside: [{ n: 0, at: 0, after: 0, to: "n1", connection: 1, bytes: "UElORw==" }] }],
  ])("with %s is reported as newer", (_, part) => {
    expect(decodeLink(forge({ ...plain, ...part }))).toMatchObject({ ok: false, problem: { why: "newer" } });
  });

  it("with several branches opens the branch that was displayed", () => {
    const futures = [{ after: 0, commands: [crashAt(1)], n: 9, at: 9 }];
    expect(decodeLink(forge({ ...plain, futures }))).toMatchObject({ ok: true, value: { commands: [], n: plain.n } });
  });
});

describe("a hostile link", () => {
  it("arbitrary text returns a problem and never throws", async () => {
    await fc.assert(
      fc.property(fc.string({ unit: "binary" }), (text) => {
        expect(decodeLink(text).ok).toBe(false);
        expect(decodeLink(`#s=1.${text}`).ok).toBe(false);
      }),
    );
  });

  it("arbitrary JSON returns a problem and never throws", async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), (body) => {
        expect(decodeLink(forge(body))).toMatchObject({ ok: false, problem: { why: "not-valid" } });
      }),
    );
  });

  it("is distinguished from a non-link and from a link in another format", () => {
    expect(decodeLink("")).toMatchObject({ problem: { why: "not-a-link" } });
    expect(decodeLink("#chapter-2")).toMatchObject({ problem: { why: "not-a-link" } });
    expect(decodeLink("#s=2.abcd")).toMatchObject({ problem: { why: "newer" } });
    expect(decodeLink("#s=1.a")).toMatchObject({ problem: { why: "cut" } });
    expect(decodeLink("#s=1.abcdefgh")).toMatchObject({ problem: { why: "damaged" } });
  });

  it("is reported as incomplete when truncated by a mail client", () => {
    const whole = forge(plain);
    expect(decodeLink(whole)).toMatchObject({ ok: true });
    for (const length of [10, 20, whole.length - 9, whole.length - 1])
      expect(decodeLink(whole.slice(0, length))).toMatchObject({ problem: { why: "cut" } });
  });

  it("overlong text is rejected before decompression", () => {
    const problem = { why: "too-large", limit: PACKED_BYTES_MAX };
    expect(decodeLink(`#s=1.${"A".repeat(90_000)}`)).toMatchObject({ problem });
    expect(decodeLink("A".repeat(10_000_000))).toMatchObject({ problem });
  });

  it("a decompression bomb is rejected during decompression", () => {
    const bomb = forgeText(`"${"a".repeat(60_000_000)}"`);
    expect(bomb.length).toBeLessThan(PACKED_BYTES_MAX * 1.4);
    expect(decodeLink(bomb)).toMatchObject({ problem: { why: "too-large", limit: UNPACKED_BYTES_MAX } });
  });

  it("deep nesting is refused", () => {
    expect(decodeLink(forgeText("[".repeat(200_000) + "]".repeat(200_000))).ok).toBe(false);
  });

  it.each([
    ["seed", { ...plain, seed: -1 }],
    ["seed", { ...plain, seed: 1.5 }],
    ["seed", { ...plain, seed: 2 ** 53 }],
    ["seed", { ...plain, seed: "1" }],
    ["seed", { ...plain, seed: null }],
    ["v", { ...plain, v: 0 }],
    ["v", { ...plain, v: ENGINE_VERSION + 0.5 }],
    ["hash", { ...plain, hash: "xyz" }],
    ["config", { ...plain, config: null }],
    ["config.members", { ...plain, config: { ...DEFAULT_CONFIG, members: 0 } }],
    ["config.members", { ...plain, config: { ...DEFAULT_CONFIG, members: 10 } }],
    ["config.preVote", { ...plain, config: { ...DEFAULT_CONFIG, preVote: 1 } }],
    ["config.clients", { ...plain, config: { ...DEFAULT_CONFIG, clients: 4 } }],
    [
      "config.network",
      {
        ...plain,
        config: { ...DEFAULT_CONFIG, network: { ...DEFAULT_CONFIG.network, latencyMin: 9e6, latencyMax: 8e6 } },
      },
    ],
    [
      "config.network.latencyMin",
      { ...plain, config: { ...DEFAULT_CONFIG, network: { ...DEFAULT_CONFIG.network, latencyMin: 0 } } },
    ],
    ["commands", { ...plain, commands: { length: 1 } }],
    [
      "commands.0.command.process",
      { ...plain, commands: [{ n: 0, at: 0, command: { type: "crash", process: "<b>" } }] },
    ],
    ["commands.0.command.value", write("")],
    ["commands.0.command.value", write("x".repeat(VALUE_LENGTH_MAX + 1))],
    ["commands", { ...plain, commands: [crashAt(5), crashAt(4)] }],
  ])("names %s when its value is out of range", (path, body) => {
    expect(decodeLink(forge(body))).toMatchObject({ ok: false, problem: { why: "not-valid", path } });
  });

  it.each([
    [{ of: "commands", limit: COMMANDS_MAX }, { commands: Array.from({ length: COMMANDS_MAX + 1 }, () => crashAt(0)) }],
    [{ of: "events", limit: EVENTS_MAX }, { n: EVENTS_MAX + 1 }],
    [{ of: "events", limit: EVENTS_MAX }, { commands: [crashAt(EVENTS_MAX + 1)] }],
    [{ of: "seconds", limit: 86_400 }, { at: AT_MAX_US + 1 }],
    [{ path: "config.members", limit: 9 }, { config: { ...DEFAULT_CONFIG, members: 10 } }],
  ])("names the limit that it exceeds: %j", (problem, part) => {
    expect(decodeLink(forge({ ...plain, ...part }))).toMatchObject({ problem });
  });

  it("prototype keys are treated as unknown keys, and do not pollute any prototype", () => {
    for (const key of ["__proto__", "constructor", "prototype"]) {
      const planted = `"${key}":{"polluted":true},`;
      const text = JSON.stringify(plain);
      expect(decodeLink(forgeText(text.replace("{", `{${planted}`))).ok).toBe(false);
      expect(decodeLink(forgeText(text.replace('"members"', `${planted}"members"`))).ok).toBe(false);
    }
    expect(Reflect.get({}, "polluted")).toBeUndefined();
  });

  it("non-finite, fractional and unsafe numbers are rejected as a seed", () => {
    for (const numberText of ["NaN", "Infinity", "-0.5", "1e400", "1e999", "9007199254740993"])
      expect(decodeLink(forgeText(JSON.stringify(plain).replace('"seed":1', `"seed":${numberText}`))).ok).toBe(false);
  });
});

function write(text: string) {
  const command = { type: "write", client: "c1", member: null, value: text };
  return { ...plain, commands: [{ n: 0, at: 0, command }] };
}

function crashAt(n: number) {
  return { n, at: n, command: { type: "crash", process: "n1" } };
}
