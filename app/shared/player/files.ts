/**
 * The files in `player/`. Each is a classic script that stores one JSON value in a global, because a script is the only
 * thing that a sandboxed frame, a local file and our Content-Security-Policy can all load.
 */
import { MANIFEST } from "./manifest.ts";

/** Reads the value of the file at a path relative to `player.html`. */
export type ReadPlayerFile = (path: string) => Promise<unknown>;

const STORE = "(self.lockstepFiles??={})";

export const MANIFEST_PATH = `player/${MANIFEST}.js`;
/** A page cannot read `lockstep.js` as text, so this file has the embed scripts for a kit, in base64 by their paths. */
export const SCRIPTS_PATH = "player/scripts.js";

/** A kit's copy of a story file, in base64. A page on disk and a plain iframe cannot fetch the file itself. */
export function storedFilePath(name: string): string {
  const escape = (sign: string): string => `_${sign.charCodeAt(0).toString(16)}`;
  return `player/file-${name.replace(/[^a-z\d.-]/gi, escape).slice(-200)}.js`;
}

export function blockPath(block: string, version: string): string {
  return `player/${block}.${version}.js`;
}

/** Everything but ASCII is escaped, so that the file does not depend on the charset that its host sends. */
export function playerFileOf(path: string, value: unknown): string {
  const escape = (char: string): string => `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`;
  return `${STORE}["${path}"]=${JSON.stringify(value).replace(/[^ -~]/g, escape)}\n`;
}

export function parsePlayerFile(text: string): unknown {
  return JSON.parse(text.slice(text.indexOf("]=") + 2));
}

/** The value of a file that this page has already loaded. */
export function loadedPlayerFile(path: string): unknown {
  return (globalThis as { lockstepFiles?: Record<string, unknown> }).lockstepFiles?.[path];
}

export async function loadPlayerFile(path: string, url = path): Promise<unknown> {
  const script = Object.assign(document.createElement("script"), { src: url });
  await new Promise((settle) => document.head.append(Object.assign(script, { onload: settle, onerror: settle })));
  script.remove();
  const value = loadedPlayerFile(path);
  if (value === undefined) throw new Error(`${path} could not be loaded.`);
  return value;
}
