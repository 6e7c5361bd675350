/**
 * Decompresses the link in a URL fragment. It is synchronous and needs no schema, so the engine version is known before
 * anything starts. `find.ts` locates the link, and `link-body.ts` validates its contents.
 */
import { base64Of, bytesOf } from "../base64.ts";
import { hasChallenge, hasStory } from "./body-kind.ts";
import { isLink, linkStarts, PACKED_BYTES_MAX, TEXT_MAX } from "./find.ts";
import { inflate } from "./inflate.ts";

export { isLink, PACKED_BYTES_MAX };

export const UNPACKED_BYTES_MAX = 1_048_576;
/** The link format: `s=1.` and then deflated JSON in base64url. Every future release must read it. */
export const FORM = "1";
/** The hash recipe of links that name none, which are those of engine 7. */
export const FIRST_RECIPE = 1;

/** What is known about a link before its body is validated. */
export interface Fragment {
  /** The link format, which may belong to a later release. */
  readonly form: string;
  /** The version of the engine that made the run, or null if unknown. */
  readonly engine: number | null;
  /** The hash recipe. Hashes are only comparable within one recipe. */
  readonly recipe: number | null;
  /** Whether it contains a complete run that its own engine's page can read. */
  readonly run: boolean;
  /** The link as issued (`s=1.…`) without surrounding text, which is what engine 7's page requires. */
  readonly link: string;
}

export type Unpacked =
  /** `body`: JSON. */
  | { readonly is: "whole"; readonly body: string; readonly link: string }
  /** `body` is the part that could be read. */
  | { readonly is: "cut" | "damaged"; readonly body: string; readonly link: string }
  | { readonly is: "newer"; readonly form: string; readonly link: string }
  | { readonly is: "too-large"; readonly limit: number }
  | { readonly is: "not-a-link" };

/** Null when there is no link in the text. */
export function readFragment(text: string): Fragment | null {
  const found = unpackFragment(text);
  if (found.is === "not-a-link" || found.is === "too-large") return null;
  const { link } = found;
  if (found.is === "newer") return { form: found.form, engine: null, recipe: null, run: false, link };
  // The versions come first in the body, so they can be read even from a truncated link.
  const [, v, r] = /^\{"v":(\d{1,7})(?:,"recipe":(\d{1,7}))?[,}]/.exec(found.body) ?? [];
  const engine = v === undefined ? null : Number(v);
  const recipe = engine === null ? null : Number(r ?? FIRST_RECIPE);
  const run = found.is === "whole" && (engine !== 7 || fitsEngine7(found.body));
  return { form: FORM, engine, recipe, run, link };
}

/** The JSON in a link, as far as it can be read. Empty if the text has no link. */
export function bodyOf(text: string): string {
  const found = unpackFragment(text);
  return "body" in found ? found.body : "";
}

/** Whether the link has a `story`, and so plays as one. */
export const isStoryLink = (text: string): boolean => hasStory(bodyOf(text));

export const isChallengeLink = (text: string): boolean => hasChallenge(bodyOf(text));

/** Engine 7 rejects links with any other field, and cannot report that they come from a newer release. */
const ENGINE_7_FIELDS = {
  body: "v seed config commands at n hash view",
  config: "members timing preVote checkQuorum network disk clients system lab etcd",
  etcd: "compat quotaBytes progressEvery leaseCheckpoints console",
  view: "speed selected tab story",
} as const;

function fitsEngine7(text: string): boolean {
  const knows = (fields: string, value: unknown): boolean =>
    Object.keys(Object(value)).every((key) => fields.split(" ").includes(key));
  const body = JSON.parse(text) as { readonly config?: { readonly etcd?: unknown }; readonly view?: unknown } | null;
  const { config, view } = body ?? {};
  return (
    knows(ENGINE_7_FIELDS.body, body) &&
    knows(ENGINE_7_FIELDS.config, config) &&
    knows(ENGINE_7_FIELDS.etcd, config?.etcd) &&
    knows(ENGINE_7_FIELDS.view, view)
  );
}

/** @param text a URL, a fragment with or without `#`, or text that contains one */
export function unpackFragment(text: string): Unpacked {
  if (text.length > TEXT_MAX) return { is: "too-large", limit: PACKED_BYTES_MAX };
  let first: Unpacked = { is: "not-a-link" };
  for (const { form, rest } of linkStarts(text)) {
    const found = unpackFrom(form, rest);
    if (found.is === "whole") return found;
    if (first.is === "not-a-link") first = found;
  }
  return first;
}

/** @param rest the text after the link's full stop */
function unpackFrom(form: string, rest: string): Unpacked {
  const letters = /^[\w-]*/.exec(rest)?.[0] ?? "";
  if (form !== "" && form !== FORM) return { is: "newer", form, link: `s=${form}.${letters}` };
  const found = unpackBase64(letters);
  if (found.is !== "cut") return found;
  // Mail clients and terminals wrap links and may prefix each line. Join the lines, and let deflate find the end.
  const [whole = ""] = rest.split(/[&#]/, 1);
  const joined = unpackBase64(whole.replace(/[^\w-]+/g, ""));
  return joined.is === "whole" ? joined : found;
}

function unpackBase64(letters: string): Unpacked {
  const packed = fromBase64Url(letters);
  const { end, bytes, read } = inflate(packed.subarray(0, PACKED_BYTES_MAX), UNPACKED_BYTES_MAX);
  if (end === "too-large") return { is: end, limit: UNPACKED_BYTES_MAX };
  if (end !== "whole" && packed.length > PACKED_BYTES_MAX) return { is: "too-large", limit: PACKED_BYTES_MAX };
  const body = new TextDecoder().decode(bytes);
  const link = `s=${FORM}.${letters.slice(0, Math.ceil((read * 4) / 3))}`;
  return { is: end === "whole" && !isJson(body) ? "damaged" : end, body, link };
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

export function toBase64Url(bytes: Uint8Array): string {
  return base64Of(bytes).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** Drops a final character that is too short to encode a byte. */
function fromBase64Url(letters: string): Uint8Array<ArrayBuffer> {
  const whole = letters.length % 4 === 1 ? letters.slice(0, -1) : letters;
  return bytesOf(whole.replaceAll("-", "+").replaceAll("_", "/"));
}
