/** Reads challenges and answers from files and links. Both are untrusted. */
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";
import * as v from "valibot";
import type { Challenge, Move, Repair } from "../../../engine/api/challenge.ts";
import { decodeText, ENGINE_VERSION, integer } from "../../../engine/index.ts";
import { bytesOf } from "../link/bytes-of.ts";
import { type LinkResult, packLink, refuse, unpackLink } from "../link/link.ts";
import { parseFile } from "../link/run-file.ts";
import { MovesSchema, readBreak } from "./break-file.ts";
import { CHALLENGE_FORM, FieldError, read } from "./fields.ts";
import { readFix, readRepair } from "./fix-file.ts";

/** A challenge must fit in a link, together with an answer. */
const CHARACTERS_MAX = 60_000;
const TOO_LONG = { why: "too-large", of: "characters", limit: CHARACTERS_MAX } as const;
/** Merging and comparing are recursive. */
const DEPTH_MAX = 16;

/** Moves for "Break it", and a repair for "Fix it". */
export type Answer = readonly Move[] | Repair;

/** A challenge with the JSON that it was read from, or with its id if it is one of the course. */
export interface NamedChallenge {
  readonly challenge: Challenge;
  /** Links and the fingerprint are made from this, so it never has the file's `solution`. */
  readonly source: string | object;
  /** For a challenge of the course; see `revisionsOf`. */
  readonly revision?: number | undefined;
  /** Set if an older engine judges the answer, because that engine made its link. */
  readonly engine?: number | undefined;
}

function attempt<Value>(parse: () => Value): LinkResult<Value> {
  try {
    return { ok: true, value: parse() };
  } catch (error) {
    if (error instanceof FieldError) return refuse(error.problem);
    throw error;
  }
}

const isDeeper = (value: unknown, depth: number): boolean =>
  typeof value === "object" &&
  value !== null &&
  (depth === 0 || Object.values(value).some((one) => isDeeper(one, depth - 1)));

const Head = v.looseObject({ challenge: v.number(), kind: v.picklist(["break", "fix"]) });

export function parseChallenge(given: unknown): LinkResult<Challenge> {
  const { challenge: form, ...fields } = Object(given) as Record<string, unknown>;
  if (typeof form === "number" && form > CHALLENGE_FORM) return refuse({ why: "newer" });
  const deep = Object.keys(fields).find((name) => isDeeper(fields[name], DEPTH_MAX));
  if (deep !== undefined) return refuse({ why: "not-valid", path: deep.slice(0, 80), depthMax: DEPTH_MAX });
  if (JSON.stringify(fields).length > CHARACTERS_MAX) return refuse(TOO_LONG);
  return attempt(() => (read(Head, given).kind === "break" ? readBreak(given) : readFix(given)));
}

export async function readChallengeFile(file: Blob): Promise<LinkResult<NamedChallenge>> {
  // Indentation and UTF-16 make a file larger than its JSON.
  if (file.size > 10 * CHARACTERS_MAX) return refuse(TOO_LONG);
  const json = parseFile(decodeText(await bytesOf(file)));
  return json.ok ? named(json.value) : json;
}

export function named(source: unknown): LinkResult<NamedChallenge> {
  const parsed = parseChallenge(source);
  return parsed.ok
    ? { ok: true, value: { challenge: parsed.value, source: withoutSolution(source as object) } }
    : parsed;
}

/** The last engine whose links did not name it. */
export const UNNAMED_ENGINE = 13;

const LinkSchema = v.strictObject({
  challenge: v.unknown(),
  answer: v.optional(v.unknown()),
  revision: v.optional(integer(1)),
  engine: v.optional(integer(UNNAMED_ENGINE), UNNAMED_ENGINE),
});

export const encodeChallenge = (
  { source, revision, engine = ENGINE_VERSION }: Omit<NamedChallenge, "challenge">,
  answer?: Answer,
): Promise<LinkResult<string>> => packLink({ challenge: source, answer, revision, ...(answer && { engine }) });

/** Neither part is validated yet, because the reader chooses the definition that the answer is judged by. */
export function decodeChallenge(text: string): LinkResult<v.InferOutput<typeof LinkSchema>> {
  const body = unpackLink(text);
  return body.ok ? attempt(() => read(LinkSchema, body.value)) : body;
}

export function parseAnswer(challenge: Challenge, given: unknown): LinkResult<Answer> {
  return attempt(() =>
    challenge.kind === "break" ? read(MovesSchema, given, "answer") : readRepair(challenge.subject, given, "answer"),
  );
}

/** The file as it is handed out. */
export const withoutSolution = (source: object): object =>
  Object.fromEntries(Object.entries(source).filter(([name]) => name !== "solution"));

/** Tells an author's challenge from an altered copy. Spacing, line ends and encoding do not matter. */
export const fingerprintOf = (source: object): string =>
  bytesToHex(sha256(utf8ToBytes(JSON.stringify(source))))
    .slice(0, 16)
    .replaceAll(/.{4}\B/g, "$& ");
