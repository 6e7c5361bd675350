/**
 * The file format of `snapshot save`: the member's serialized store (not a bbolt database), padded to whole pages,
 * followed by its SHA-256. Like the real tool, it detects the hash from the file's length.
 */
import { sha256 } from "@noble/hashes/sha2.js";
import { MalformedBytes } from "../../../../base/bytes.ts";
import { type Bytes, toArray } from "../api/bytes.ts";
import type { EtcdRelease } from "../releases.ts";
import { EtcdState } from "../state.ts";

/** Loads the store from a snapshot file, or returns the real tool's error message. */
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

/** Verifies the trailing hash. Returns the error message of `snapshot restore`, or null if the hash matches. */
export function hashProblem(file: Bytes): string | null {
  if (file.length % 512 !== sha256.outputLen) return "snapshot missing hash but --skip-hash-check=false";
  const bytes = toArray(file);
  const [stored, found] = [bytes.subarray(-sha256.outputLen), sha256(bytes.subarray(0, -sha256.outputLen))];
  const shown = (hash: Uint8Array): string => `[${hash.join(" ")}]`;
  return shown(stored) === shown(found) ? null : `expected sha256 ${shown(stored)}, got ${shown(found)}`;
}

/** Whether the file's length fits a snapshot: whole pages plus a hash. */
export function isBackup(file: Bytes): boolean {
  return file.length > 512 && file.length % 512 === sha256.outputLen;
}

/** Strips the trailing hash, if there is one. */
export function databaseOf(file: Bytes): Bytes {
  return file.length % 512 === sha256.outputLen ? file.slice(0, -sha256.outputLen) : file;
}
