/**
 * What an address holds behind its `#`: the link of a run, found in whatever a chat, a mail, a terminal or a sentence has
 * made of it, and unpacked, but not yet looked at.
 *
 * It does without a schema and without waiting: who only asks which engine made a run gets the answer before anything is
 * started. `link-body.ts` says what a body may hold.
 */
import { inflate } from "./inflate.ts";

export const PACKED_BYTES_MAX = 65_536;
export const UNPACKED_BYTES_MAX = 1_048_576;
/** Four characters carry three bytes; an address in front of them, and what stuck to them, is short beside that. */
const TEXT_MAX = 2 * PACKED_BYTES_MAX;
/** A text may name several links; so many are tried until one is whole. */
const TRIES_MAX = 10;
/** Of the link itself: `s=1.` and then JSON, deflated, in base64url. It is read for ever. */
export const FORM = "1";
/** Of the hash, in a link that does not say it: those of engine 7. */
export const FIRST_RECIPE = 1;

/** What is known of a link before its body is looked at. */
export interface Fragment {
  /** Of the link itself; it may be one that only a later release can read. */
  readonly form: string;
  /** The version of the engine that made the run; null when that cannot be known. */
  readonly engine: number | null;
  /** Of the hash: two hashes are compared only when both are of the same one. */
  readonly recipe: number | null;
  /** Whether a whole run is in it, which the page of that engine can read. */
  readonly run: boolean;
  /** As it was given out, `s=1.…`, without what stuck to it: the page of engine 7 wants it so. */
  readonly link: string;
}

export type Unpacked =
  /** `body`: JSON. */
  | { readonly is: "whole"; readonly body: string; readonly link: string }
  /** `body`: what could be read of it. */
  | { readonly is: "cut" | "damaged"; readonly body: string; readonly link: string }
  | { readonly is: "newer"; readonly form: string; readonly link: string }
  | { readonly is: "too-large"; readonly limit: number }
  | { readonly is: "not-a-link" };

/** Whether a fragment means to be a link, whole or not. Other fragments belong to the page. */
export function isLink(hash: string): boolean {
  return /[#&]s=/.test(hash) || unpackFragment(hash).is !== "not-a-link";
}

/** Null when there is no link in the text. */
export function readFragment(text: string): Fragment | null {
  const found = unpackFragment(text);
  if (found.is === "not-a-link" || found.is === "too-large") return null;
  const { link } = found;
  if (found.is === "newer") return { form: found.form, engine: null, recipe: null, run: false, link };
  // They stand first, so that they are known of a link that was cut, too.
  const [, v, r] = /^\{"v":(\d{1,7})(?:,"recipe":(\d{1,7}))?[,}]/.exec(found.body) ?? [];
  const engine = v === undefined ? null : Number(v);
  const recipe = engine === null ? null : Number(r ?? FIRST_RECIPE);
  return { form: FORM, engine, recipe, run: found.is === "whole" && (engine !== 7 || isReadBy7(found.body)), link };
}

/** Engine 7 refuses a link with any other field, and cannot say that a newer release has made it. */
const FIELDS_OF_7 = {
  body: "v seed config commands at n hash view",
  config: "members timing preVote checkQuorum network disk clients system lab etcd",
  etcd: "compat quotaBytes progressEvery leaseCheckpoints console",
  view: "speed selected tab story",
} as const;

function isReadBy7(text: string): boolean {
  const knows = (fields: string, value: unknown): boolean =>
    Object.keys(Object(value)).every((key) => fields.split(" ").includes(key));
  const body = JSON.parse(text) as { readonly config?: { readonly etcd?: unknown }; readonly view?: unknown } | null;
  const { config, view } = body ?? {};
  return (
    knows(FIELDS_OF_7.body, body) &&
    knows(FIELDS_OF_7.config, config) &&
    knows(FIELDS_OF_7.etcd, config?.etcd) &&
    knows(FIELDS_OF_7.view, view)
  );
}

/** @param text an address, its fragment with or without `#`, or text that one of them stands in */
export function unpackFragment(text: string): Unpacked {
  if (text.length > TEXT_MAX) return { is: "too-large", limit: PACKED_BYTES_MAX };
  const plain = tidy(text);
  let first: Unpacked = { is: "not-a-link" };
  // `3D`: a mail's source has that for the equals sign, and an input method may have put the full stop.
  const marks = [...plain.matchAll(/(?:^|[^0-9a-z])s\s*=(?:3D)?\s*(\w{0,8})(?:\s*[.。]|(?!\w))/gi)];
  for (const { 0: mark, 1: form = "", index } of marks.slice(0, TRIES_MAX)) {
    // Without a full stop it was cut before that, or is something else.
    if (!/[.。]$/.test(mark) && !/^\d*$/.test(form)) continue;
    const found = unpackFrom(form, plain.slice(index + mark.length));
    if (found.is === "whole") return found;
    if (first.is === "not-a-link") first = found;
  }
  return first;
}

/** Undoes what programs do to characters that they show, quote or send. */
function tidy(text: string): string {
  let plain = text;
  for (let i = 0; i < 3; i += 1)
    plain = plain.replace(/&(#x?[0-9a-f]{1,6}|[a-z]{2,6});/gi, entity).replace(/(?:%[0-9a-f]{2})+/gi, percent);
  // Letters of full width and ligatures become plain ones; what has no width goes; a dash may stand for two hyphens.
  return plain
    .normalize("NFKC")
    .replace(/[\p{Cf}\p{Mn}]/gu, "")
    .replace(/[\u2010\u2212]/g, "-")
    .replace(/[\u2013\u2014]/g, "--");
}

const ENTITIES: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };

function entity(whole: string, name: string): string {
  const [, hex, code] = /^#(x?)([0-9a-f]+)$/i.exec(name) ?? [];
  // Of the others that are met, none is visible: spaces, and hints where a word may be broken.
  if (code === undefined) return ENTITIES[name.toLowerCase()] ?? (name.length < 3 ? whole : " ");
  const point = Number.parseInt(code, hex === "" ? 10 : 16);
  return point > 0x10ffff ? " " : String.fromCodePoint(point);
}

function percent(codes: string): string {
  try {
    return decodeURIComponent(codes);
  } catch {
    return " ";
  }
}

/** @param rest all that stands behind the link's full stop */
function unpackFrom(form: string, rest: string): Unpacked {
  const letters = /^[\w-]*/.exec(rest)?.[0] ?? "";
  if (/\D/.test(form)) return { is: "not-a-link" };
  if (form !== "" && form !== FORM) return { is: "newer", form, link: `s=${form}.${letters}` };
  const found = unpackLetters(letters);
  if (found.is !== "cut") return found;
  // A mail or a terminal has broken it, and may have put a mark before each line. Where it really ends, the data tell.
  const [whole = ""] = rest.split(/[&#]/, 1);
  const joined = unpackLetters(whole.replace(/[^\w-]+/g, ""));
  return joined.is === "whole" ? joined : found;
}

function unpackLetters(letters: string): Unpacked {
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

// ── letters ──

export function toBase64Url(bytes: Uint8Array): string {
  let binary = "";
  for (const byte of bytes) binary += String.fromCharCode(byte);
  return btoa(binary).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** A last letter that is too few for a byte is left out. */
function fromBase64Url(letters: string): Uint8Array<ArrayBuffer> {
  const whole = letters.length % 4 === 1 ? letters.slice(0, -1) : letters;
  return Uint8Array.from(atob(whole.replaceAll("-", "+").replaceAll("_", "/")), (character) => character.charCodeAt(0));
}
