/** Turns keys and process names into patterns that still match in another run, and of which there are few. */

const UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/gi;
/** Binary keys, and the characters that are hard to quote in a fault line or a shell. */
const UNPRINTABLE = /(?:\\x[\da-f]{2}|\\n|[\p{C}\ufffd\u0080-\u00ff"'`\\])+/gu;
const KEY_LENGTH_MAX = 100;
/** Further keys in one directory, and further keys altogether, share a pattern. */
const [CHILDREN_MAX, PREFIXES_MAX] = [8, 64];

/** Replaces numbers, lease ids, timestamps and UUIDs with `*`. Short words such as v1 and k8s stay. */
export function keyPattern(key: string): string {
  const short = key.length > KEY_LENGTH_MAX ? `${key.slice(0, KEY_LENGTH_MAX)}*` : key;
  return withoutIds(short.replace(UNPRINTABLE, "*"), (word) => /^\d+$/.test(word) || isId(word));
}

/** Small numbers stay, because they tell workers apart: worker-1, worker-2. */
export function clientPattern(name: string): string {
  return withoutIds(name, (word) => /\d{3}/.test(word) || (isId(word) && !/^[a-z]+\d+$/i.test(word)));
}

function isId(word: string): boolean {
  return (word.length >= 4 && /\d/.test(word)) || /^[a-f]{8,}$/i.test(word);
}

function withoutIds(text: string, varies: (word: string) => boolean): string {
  return text
    .replace(UUID, "*")
    .replace(/[a-z\d]+/gi, (word) => (varies(word) ? "*" : word))
    .replace(/\*(?:[-_.:]*\*)+/g, "*");
}

/** Bounds the number of patterns when keys differ in words that `keyPattern` keeps. */
export class KeyPatterns {
  /** The number of children of each known prefix. */
  readonly #children = new Map<string, number>([["", 0]]);

  of(key: string): string {
    let prefix = "";
    for (const segment of keyPattern(key).split(/(?<=\/)/)) {
      if (!this.#children.has(prefix + segment)) {
        const siblings = this.#children.get(prefix) ?? 0;
        if (siblings >= CHILDREN_MAX || this.#children.size >= PREFIXES_MAX) return `${prefix}*`;
        this.#children.set(prefix, siblings + 1).set(prefix + segment, 0);
      }
      prefix += segment;
    }
    return prefix;
  }
}
