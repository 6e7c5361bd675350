/**
 * Finds a run's link in a text, even if a chat, mail client or terminal has mangled it. Most embeds have no link, so this
 * module does without the decompressor.
 */

export const PACKED_BYTES_MAX = 65_536;
/** Base64 needs four characters per three bytes. The rest allows for the URL and any surrounding text. */
export const TEXT_MAX = 2 * PACKED_BYTES_MAX;
/** A text may contain several links. This many are tried, until one is complete. */
const TRIES_MAX = 10;

interface LinkStart {
  /** The number of the link's format. It is empty if the link has lost it. */
  readonly form: string;
  /** The text after the link's full stop. */
  readonly rest: string;
}

/** Whether a fragment is meant as a run's link, even a damaged one. */
export function isLink(hash: string): boolean {
  return /[#&]s=/.test(hash) || hash.length > TEXT_MAX || linkStarts(hash).length > 0;
}

export function linkStarts(text: string): LinkStart[] {
  const plain = normalize(text);
  // Quoted-printable mail writes "=" as "=3D", and a Chinese input method may replace the full stop.
  const marks = [...plain.matchAll(/(?:^|[^0-9a-z])s\s*=(?:3D)?\s*(\w{0,8})(?:\s*[.。]|(?!\w))/gi)];
  return marks
    .slice(0, TRIES_MAX)
    .map(({ 0: mark, 1: form = "", index }) => ({ form, rest: plain.slice(index + mark.length) }))
    .filter(({ form }) => /^\d*$/.test(form));
}

/** Undoes HTML entities, percent-encoding and typographic substitutions. */
function normalize(text: string): string {
  let plain = text;
  for (let i = 0; i < 3; i += 1)
    plain = plain.replace(/&(#x?[0-9a-f]{1,6}|[a-z]{2,6});/gi, entity).replace(/(?:%[0-9a-f]{2})+/gi, percent);
  // Normalise full-width letters and ligatures, drop zero-width characters, and turn dashes back into hyphens.
  return plain
    .normalize("NFKC")
    .replace(/[\p{Cf}\p{Mn}]/gu, "")
    .replace(/[\u2010\u2212]/g, "-")
    .replace(/[\u2013\u2014]/g, "--");
}

const ENTITIES: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };

function entity(whole: string, name: string): string {
  const [, hex, code] = /^#(x?)([0-9a-f]+)$/i.exec(name) ?? [];
  // The other entities seen in practice are invisible: spaces and word-break hints.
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
