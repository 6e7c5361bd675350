/** Parses an embed's URL parameters. Each may follow `?` or `#`. The fragment wins, and needs no new download. */
import * as v from "valibot";
import { MEMBERS_MAX } from "../../../engine/index.ts";
import type { Mark } from "../../sdk/protocol.ts";
import { SPEEDS } from "../../shared/speed.ts";
import { parseParams } from "../../shared/url/location.ts";
import { type Parameters, readParameters } from "../../shared/url/parameters.ts";
import { TimingSchema } from "../../shared/url/ranges.ts";
import { SANDBOX_PARAMETERS } from "../../shared/url/site.ts";

export const PARTS = ["title", "caption", "play", "timeline", "transport", "steps", "open"] as const;
export type EmbedPart = (typeof PARTS)[number];

const SECONDS_MAX = 3_600;
export const MarkSchema = v.union([
  v.pipe(v.number(), v.minValue(0), v.maxValue(SECONDS_MAX)),
  v.custom<Mark>((text) => typeof text === "string" && /^(?:start|poster|overlap|verdict|step:\d\d?\+?)$/.test(text)),
]);

const MarkText = v.pipe(
  v.string(),
  v.transform((text): unknown => (/^[\d.]+$/.test(text) ? Number(text) : text.replace(/ $/, "+"))),
  MarkSchema,
);

const OWN = {
  at: MarkText,
  until: MarkText,
  start: v.picklist(["poster", "still", "visible", "now"]),
  show: v.pipe(
    v.string(),
    v.transform((text) => (text === "none" ? [] : text.split(/[, ]+/))),
    v.array(v.picklist(PARTS)),
  ),
  act: v.picklist(["all", "play", "none"]),
  size: v.picklist(["auto", "talk"]),
  keys: v.picklist(["host", "own"]),
};

const MARKS = [`0…${SECONDS_MAX}`, "start", "poster", "overlap", "verdict", "step:N"];
const ALLOWED: Readonly<Record<string, readonly (string | number)[]>> = {
  story: [],
  s: [],
  at: MARKS,
  until: MARKS,
  start: OWN.start.options,
  show: [...PARTS, "none"],
  act: OWN.act.options,
  size: OWN.size.options,
  keys: OWN.keys.options,
  lang: ["auto", "en", "zh-CN"],
  theme: ["auto", "light", "dark"],
  speed: SPEEDS,
  sandbox: ["raft", "etcd", "locks"],
  seed: ["0, 1, 2…"],
  members: [`1…${MEMBERS_MAX}`],
  timing: TimingSchema.options,
  autoplay: [0, 1],
};

export type EmbedOptions = Parameters & { readonly [Name in keyof typeof OWN]?: v.InferOutput<(typeof OWN)[Name]> } & {
  /** Text that contains a run's link. */
  readonly link?: string;
};

export interface InvalidOption {
  readonly given: string;
  readonly allowed: readonly (string | number)[];
}

export const invalidOption = (name: string, value: string | number, allowed = ALLOWED[name] ?? []): InvalidOption => ({
  given: `${name}=${value}`.slice(0, 60),
  allowed,
});

/** @param isLink whether the fragment holds a run's link, in which case unknown parameters are ignored */
export function readOptions({ search, hash }: Pick<URL, "search" | "hash">, isLink: boolean) {
  const given = parseParams(hash, search);
  const { values, problems } = readParameters(given);
  // The code that loads the story checks that it exists.
  const invalidOptions = problems.flatMap((one) =>
    one.kind === "parameter" && one.name !== "story" ? invalidOption(one.name, one.value) : [],
  );
  const own = Object.entries({ ...OWN, story: v.string() }).flatMap(([name, schema]) => {
    const value = given.get(name);
    const read = v.safeParse(schema, value);
    if (value !== null && !read.success) invalidOptions.push(invalidOption(name, value));
    return read.success ? [[name, read.output]] : [];
  });
  // Third parties add query parameters such as `utm_source`, so only the fragment is checked for unknown names.
  const unknown = [...parseParams(hash).entries()].find(([name]) => name !== "anew" && !Object.hasOwn(ALLOWED, name));
  if (unknown !== undefined && !isLink) invalidOptions.push(invalidOption(...unknown, Object.keys(ALLOWED)));
  const options: EmbedOptions = { ...values, ...Object.fromEntries(own), ...(isLink && { link: hash }) };
  return { options, invalidOptions };
}

/** As on the site, these open a live run even for a story with scenes. */
export function wantsLive(options: EmbedOptions): boolean {
  return options.link !== undefined || SANDBOX_PARAMETERS.some((name) => options[name] !== undefined);
}
