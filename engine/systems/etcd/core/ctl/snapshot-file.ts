/**
 * The file format of `snapshot save`: the member's serialized store (not a bbolt database), padded to whole pages,
 * followed by its SHA-256. Like the real tool, it detects the hash from the file's length.
 */
import { sha256 } from "@noble/hashes/sha2.js";
import { MalformedBytes } from "../../../../base/bytes.ts";
import { type Bytes, toArray } from "../api/bytes.ts";
import type { EtcdRelease } from "../releases.ts";
import { EtcdState } from "../state.ts";

/** What is in it, or what is wrong with it, in the words of the tool. */
export function stateOf(file: Bytes, release: EtcdRelease): EtcdState | string {
  if (file.length < 8) return "file size too small";
  const state = new EtcdState({ release, minLeaseTtl: 1, quotaBytes: Number.MAX_SAFE_INTEGER, members: [] });
  try {
    state.restore(toArray(file));
  } catch (error) {
    if (error instanceof MalformedBytes) return "invalid database";
    throw error;
  }
  return state;
}

/** What is wrong with the hash at its end, in the words of `snapshot restore`; null when it fits. */
export function hashProblem(file: Bytes): string | null {
  if (file.length % 512 !== sha256.outputLen) return "snapshot missing hash but --skip-hash-check=false";
  const bytes = toArray(file);
  const [stored, found] = [bytes.subarray(-sha256.outputLen), sha256(bytes.subarray(0, -sha256.outputLen))];
  const shown = (hash: Uint8Array): string => `[${hash.join(" ")}]`;
  return shown(stored) === shown(found) ? null : `expected sha256 ${shown(stored)}, got ${shown(found)}`;
}

/** By its looks: whole pages, and a hash. */
export function isBackup(file: Bytes): boolean {
  return file.length > 512 && file.length % 512 === sha256.outputLen;
}

/** Without the hash. */
export function databaseOf(file: Bytes): Bytes {
  return file.length % 512 === sha256.outputLen ? file.slice(0, -sha256.outputLen) : file;
}
