/** JSON in the browser's storage. A browser that blocks storage throws when it is merely named, so callers pass its name. */
export type Area = "localStorage" | "sessionStorage";

/** Undefined if the value is missing or damaged, or if storage is blocked. */
export function readStored(area: Area, key: string): unknown {
  try {
    return JSON.parse(globalThis[area].getItem(key) ?? "");
  } catch {
    return undefined;
  }
}

/** @returns false if storage is blocked or full */
export function writeStored(area: Area, key: string, value: unknown): boolean {
  try {
    globalThis[area].setItem(key, JSON.stringify(value));
    return true;
  } catch {
    return false;
  }
}

export function removeStored(area: Area, key: string): void {
  if (storedKeys(area, key).includes(key)) globalThis[area].removeItem(key);
}

export function storedKeys(area: Area, prefix: string): string[] {
  try {
    return Object.keys(globalThis[area]).filter((key) => key.startsWith(prefix));
  } catch {
    return [];
  }
}
