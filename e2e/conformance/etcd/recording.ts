/**
 * Reads and writes etcd recordings. Each line is a JSON object: first a header, then the steps with their responses
 * (`docs/internals/recordings.md`).
 *
 * The JSON gateway encodes keys and values in base64. If the header has `"bytes":"text"`, they are stored as readable
 * text instead, with `{"base64":…}` for invalid UTF-8. Both forms can be replayed.
 */
import type { EtcdError } from "../../../engine/systems/etcd/core/api/errors.ts";
import type { Json } from "../../../engine/node/json/codec.ts";

export interface EtcdRecordingHeader {
  readonly name: string;
  readonly about?: string;
  /** The version of the recorded server. */
  readonly etcd?: string;
  readonly seed?: number;
  readonly flags?: readonly string[];
}

/** One step. Its fields depend on its kind. */
export interface EtcdStep {
  readonly n: number;
  readonly t: string;
  readonly id: string;
  readonly path: string;
  readonly raw?: string;
  readonly req?: Json;
  readonly msg: Json;
  readonly stream: string;
  readonly status?: number;
  readonly res?: Json;
  readonly err?: EtcdError;
  readonly text?: string;
  readonly blocked?: boolean;
  readonly got?: Json;
  readonly ended?: boolean;
  readonly lease: string;
  readonly user: string | null;
  readonly password: string;
  readonly mode: "graceful" | "kill";
}

export interface EtcdRecording {
  readonly head: EtcdRecordingHeader;
  readonly steps: readonly EtcdStep[];
}

/** Steps are numbered from 1. */
export function readRecording(text: string): EtcdRecording {
  const [first, ...steps] = text
    .split("\n")
    .filter((line) => line.trim() !== "")
    .map((line) => JSON.parse(line) as Json);
  const { bytes, ...head } = first as unknown as EtcdRecordingHeader & { readonly bytes?: "text" };
  const read = (step: Json): Json => (bytes === "text" ? mapBytesFields(step, fromText) : step);
  return { head, steps: steps.map((step, i) => ({ ...(read(step) as unknown as EtcdStep), n: i + 1 })) };
}

/** Writes bytes fields as text. */
export function writeRecording({ name, ...more }: EtcdRecordingHeader, steps: readonly object[]): string {
  const first = { t: "meta", name, ...more, bytes: "text" };
  const lines = [first, ...steps.map((step) => mapBytesFields(step as Json, toText))];
  return lines.map((line) => `${JSON.stringify(line)}\n`).join("");
}

const BYTES = new Set(["key", "range_end", "rangeEnd", "value", "keys"]);

/** Applies `change` to each bytes field of a step. */
function mapBytesFields(step: Json, change: (json: Json) => Json): Json {
  const { path } = step as { readonly path?: string };
  // `name` is a bytes field only in these services. User and member names are text.
  const isNamed = path !== undefined && /^\/v3\w*\/(?:lock|election)\//u.test(path);
  const visit = (json: Json, key: string, within: string): Json => {
    if (BYTES.has(key) || (key === "name" && (isNamed || within === "leader")))
      return Array.isArray(json) ? json.map((item: Json) => change(item)) : change(json);
    if (Array.isArray(json)) return json.map((item: Json) => visit(item, key, within));
    if (json === null || typeof json !== "object") return json;
    return Object.fromEntries(Object.entries(json).map(([name, value]) => [name, visit(value as Json, name, key)]));
  };
  return visit(step, "", "");
}

function toText(json: Json): Json {
  if (typeof json !== "string") return json;
  const bytes = Buffer.from(json, "base64");
  const text = bytes.toString("utf8");
  const isSame = bytes.toString("base64") === json && Buffer.from(text, "utf8").equals(bytes);
  return isSame ? text : { base64: json };
}

function fromText(json: Json): Json {
  if (typeof json === "string") return Buffer.from(json, "utf8").toString("base64");
  const exact = (json as { readonly base64?: string } | null)?.base64;
  return exact ?? json;
}
