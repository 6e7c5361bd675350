/** Encodes and decodes run files: a link's body as plain JSON, with higher limits. Files are as untrusted as links. */
import {
  bodyOf,
  type DecodedText,
  decodeText,
  FILE_LIMITS,
  jsonErrorIn,
  RUN_FILE_FORM,
  runFileOf,
  type RunToShare,
} from "../../../engine/index.ts";
import { hasChallenge, hasStory } from "./body-kind.ts";
import { bytesOf } from "./bytes-of.ts";
import { type LinkResult, refuse, parseRun, type SharedRun, tooLarge } from "./link.ts";

export function encodeFile(run: RunToShare): LinkResult<Blob> {
  const checked = parseRun(bodyOf(run), FILE_LIMITS);
  if (!checked.ok) return checked;
  const file = new Blob([runFileOf(run)], { type: "application/json" });
  return file.size > FILE_LIMITS.bytes ? tooLarge(FILE_LIMITS.bytes) : { ok: true, value: file };
}

/** The most objects, arrays and fields in a valid run. A file of nothing else would parse into gigabytes. */
const PARTS_MAX = 16 * FILE_LIMITS.commands;

export async function decodeFile(file: Blob): Promise<LinkResult<SharedRun>> {
  if (file.size > FILE_LIMITS.bytes) return tooLarge(FILE_LIMITS.bytes);
  const decoded = decodeText(await bytesOf(file));
  const { text, isValid } = decoded;
  // An image or an archive is invalid text too, but saving it as UTF-8 would not help.
  const isGarbledJson = !isValid && /^[\s\0]*\{/.test(text);
  if (!isGarbledJson && !/"lockstep"\s*:\s*"?\d/.test(text)) return refuse({ why: "not-a-link" });
  if (partsIn(text) > PARTS_MAX) return refuse({ why: "too-large", of: "commands", limit: FILE_LIMITS.commands });
  const json = parseFile(decoded);
  if (!json.ok) return json;
  const { lockstep: form, ...body } = json.value;
  if (form === RUN_FILE_FORM) return parseRun(body, FILE_LIMITS);
  if (Number.isInteger(form) && Number(form) > RUN_FILE_FORM) return refuse({ why: "newer" });
  return refuse(
    form === undefined
      ? { why: "not-a-link" }
      : { why: "not-valid", path: "lockstep", expected: String(RUN_FILE_FORM) },
  );
}

export async function isStoryFile(file: Blob): Promise<boolean> {
  return file.size <= FILE_LIMITS.bytes && hasStory(decodeText(await bytesOf(file)).text);
}

export async function isChallengeFile(file: Blob): Promise<boolean> {
  return file.size <= FILE_LIMITS.bytes && hasChallenge(decodeText(await bytesOf(file)).text);
}

export function parseFile({ text, isValid }: DecodedText): LinkResult<Readonly<Record<string, unknown>>> {
  const json = parseObject(text);
  // A file that ends inside a character is truncated, and not in another encoding.
  return isValid || (!json.ok && json.problem.why === "cut") ? json : refuse({ why: "damaged", isNotUnicode: true });
}

function parseObject(text: string): LinkResult<Readonly<Record<string, unknown>>> {
  try {
    return { ok: true, value: JSON.parse(text) as Record<string, unknown> };
  } catch {
    const { line, column, isCut, mistake } = jsonErrorIn(text) ?? {};
    // A file that still has its last line was edited, not truncated.
    return refuse(
      isCut && !/\n}\s*$/.test(text)
        ? { why: "cut" }
        : { why: "damaged", detail: `line ${line}, column ${column}`, mistake },
    );
  }
}

/** Counts the JSON's containers and elements. */
function partsIn(text: string): number {
  let [parts, quoted] = [0, false];
  for (let i = 0; i < text.length && parts <= PARTS_MAX; i += 1) {
    const sign = text[i];
    if (sign === "\\") i += 1;
    else if (sign === '"') quoted = !quoted;
    else if (!quoted && (sign === "," || sign === "{" || sign === "[")) parts += 1;
  }
  return parts;
}
