/** Encodes and decodes run files: a link's body as plain JSON, with higher limits. Files are as untrusted as links. */
import { bodyOf, FILE_LIMITS, jsonErrorIn, RUN_FILE_FORM, runFileOf, type RunToShare } from "../../../engine/index.ts";
import { hasChallenge, hasStory } from "./body-kind.ts";
import { type LinkResult, refuse, parseRun, type SharedRun, tooLarge } from "./link.ts";
import { textOf, unicodeTextOf } from "./text-of.ts";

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
  const text = await unicodeTextOf(file);
  if (!/"lockstep"\s*:\s*"?\d/.test(text ?? (await textOf(file)))) return refuse({ why: "not-a-link" });
  if (text === null) return refuse({ why: "damaged", isNotUnicode: true });
  if (partsIn(text) > PARTS_MAX) return refuse({ why: "too-large", of: "commands", limit: FILE_LIMITS.commands });
  const json = parseObject(text);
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
  return file.size <= FILE_LIMITS.bytes && hasStory(await textOf(file));
}

export async function isChallengeFile(file: Blob): Promise<boolean> {
  return file.size <= FILE_LIMITS.bytes && hasChallenge(await textOf(file));
}

export function parseObject(text: string): LinkResult<Readonly<Record<string, unknown>>> {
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
