/**
 * Encodes and decodes the link that replays a run: `#s=1.` and then raw-deflated JSON in base64url. The fragment never
 * leaves the browser. Links are untrusted, so sizes are limited before and during decompression, and `link-body.ts`
 * then validates every field.
 */
import * as v from "valibot";
import { type Annotation, withTimes } from "../../../engine/api/annotate.ts";
import {
  bodyOf,
  type Branches,
  ENGINE_VERSION,
  HASH_RECIPE,
  LINK_LIMITS,
  type Marked,
  type Micros,
  replaysExactly,
  type RunLimits,
  type RunRecording,
  type RunSpec,
  SECOND,
} from "../../../engine/index.ts";
import type { LinkProblem } from "../problem.ts";
import { misplacedTime } from "./annotation-schema.ts";
import { FORM, PACKED_BYTES_MAX, toBase64Url, UNPACKED_BYTES_MAX, unpackFragment } from "./fragment.ts";
import { bodySchema, inSequence, type SharedView } from "./link-body.ts";

export type LinkResult<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly problem: LinkProblem };

export interface SharedRun extends Branches {
  readonly spec: RunSpec;
  readonly commands: readonly Marked[];
  readonly at: Micros;
  readonly n: number;
  readonly hash: string;
  /** The version of the engine that made the run. */
  readonly version: number;
  readonly recipe: number;
  readonly view: SharedView;
  /** Set if the run plays as a story. */
  readonly story?: Annotation | undefined;
}

export async function encodeLink(
  run: RunRecording & Partial<Pick<SharedRun, "view" | "story">>,
): Promise<LinkResult<string>> {
  const body = bodyOf(run);
  // Never issue a link that could not be opened again.
  const checked = parseRun(body, LINK_LIMITS);
  return checked.ok ? await packLink(body) : checked;
}

export async function packLink(body: unknown): Promise<LinkResult<string>> {
  const json = new Blob([JSON.stringify(body)]);
  if (json.size > UNPACKED_BYTES_MAX) return tooLarge(UNPACKED_BYTES_MAX);
  const packed = await new Response(json.stream().pipeThrough(new CompressionStream("deflate-raw"))).arrayBuffer();
  if (packed.byteLength > PACKED_BYTES_MAX) return tooLarge(PACKED_BYTES_MAX);
  return { ok: true, value: `s=${FORM}.${toBase64Url(new Uint8Array(packed))}` };
}

/** @param text a URL, a fragment with or without `#`, or text that contains one */
export function decodeLink(text: string): LinkResult<SharedRun> {
  const body = unpackLink(text);
  return body.ok ? parseRun(body.value, LINK_LIMITS) : body;
}

/** The link's JSON, which is not yet validated. */
export function unpackLink(text: string): LinkResult<unknown> {
  const found = unpackFragment(text);
  if (found.is === "too-large") return tooLarge(found.limit);
  return found.is === "whole" ? { ok: true, value: JSON.parse(found.body) } : refuse({ why: found.is });
}

export function parseRun(body: unknown, limits: RunLimits): LinkResult<SharedRun> {
  const checked = v.safeParse(bodySchema(limits), body, { abortEarly: true });
  if (!checked.success) return refuse(problemOf(body, checked.issues[0]));
  const { v: version, seed, config, view = {}, futures: others, ...rest } = checked.output;
  const isOlder = version < ENGINE_VERSION && replaysExactly(version);
  const run = { ...rest, spec: { seed, config, ...(isOlder && { engine: version }) }, version, view };
  const misplaced = run.story && misplacedTime(withTimes(run), run.at);
  if (misplaced) return refuse({ why: "not-valid", ...misplaced });
  if (others === undefined) return { ok: true, value: run };
  const branches = others.map(({ after, ...branch }) => ({
    ...branch,
    commands: run.commands.slice(0, after).concat(branch.commands),
  }));
  if (!branches.every(({ commands }) => inSequence(commands))) return refuse({ why: "not-valid", path: "futures" });
  return { ok: true, value: { ...run, futures: branches } };
}

export function tooLarge(limit: number): LinkResult<never> {
  return refuse({ why: "too-large", of: "bytes", limit });
}

export function refuse(problem: LinkProblem): LinkResult<never> {
  return { ok: false, problem };
}

const Version = v.pipe(v.number(), v.integer());
const Versions = v.object({ v: Version, recipe: v.optional(Version, 0) });

/** Classifies a validation error for the user: over a limit, from a newer release, or invalid. */
function problemOf(body: unknown, issue: v.BaseIssue<unknown>): LinkProblem {
  const versions = v.safeParse(Versions, body);
  if (versions.success && (versions.output.v > ENGINE_VERSION || versions.output.recipe > HASH_RECIPE))
    return { why: "newer" };
  // Truncated, because the keys are untrusted input.
  const path = (v.getDotPath(issue) ?? "/").slice(0, 80);
  if (versions.success && isUnknownName(issue)) return { why: "newer", path };
  if (issue.type !== "max_value" && issue.type !== "max_length") {
    const expected = issue.type === "strict_object" ? null : issue.expected;
    return { why: "not-valid", path, ...(path.startsWith("story") && expected !== null && { expected }) };
  }
  const limit = Number(issue.requirement);
  switch (path.replace(/^commands\.\d+\./, "")) {
    case "commands":
      return { why: "too-large", of: "commands", limit };
    case "n":
      return { why: "too-large", of: "events", limit };
    case "at":
      return { why: "too-large", of: "seconds", limit: limit / SECOND };
    default:
      return { why: "not-valid", path, limit };
  }
}

/** Releases may add fields, commands and values without changing the engine version. */
function isUnknownName({ type, expected, input }: v.BaseIssue<unknown>): boolean {
  return expected === "never" || ((type === "variant" || type === "picklist") && typeof input === "string");
}
