/** A challenge's file. The URL never has an author's solution, so the browser that opened the file keeps a copy. */
import { revisionsOf } from "../../../engine/api/challenge.ts";
import { type Answer, fingerprintOf, named, type NamedChallenge } from "../../shared/challenge/file.ts";
import { type Area, readStored, writeStored } from "../../shared/storage.ts";
import { saveFile } from "../../shared/ui/save-file.ts";
import { setUnsaved } from "../../shared/unsaved.ts";

/** An author's file has no solution unless one is given here. The course's files have theirs. */
export function fileOf({ source, revision = 1 }: NamedChallenge, solution?: Answer): object {
  const file = typeof source === "string" ? revisionsOf(source)[revision - 1] : source;
  if (solution === undefined) return { ...file };
  return { ...file, solution: typeof solution === "string" ? solution.replace(/\n$/, "").split("\n") : solution };
}

export function download(file: object, name: string): void {
  saveFile(new Blob([JSON.stringify(file, null, 2)], { type: "application/json" }), `${name}.challenge.json`);
}

const keyOf = (opened: NamedChallenge): string => `lockstep-challenge-file:${fingerprintOf(fileOf(opened))}`;

/** @returns false if storage is blocked or full */
export function keepFile(opened: NamedChallenge): boolean {
  const { solution } = opened.challenge;
  const keepIn = (area: Area): boolean => writeStored(area, keyOf(opened), fileOf(opened, solution));
  keepIn("sessionStorage");
  // The copy that students get must not replace the author's.
  const isKept = solution === undefined || keepIn("localStorage");
  setUnsaved("challenge file", !isKept);
  return isKept;
}

/** The same challenge with its author's solution, if this tab or this browser has opened its file. */
export function keptFile(area: Area, linked: NamedChallenge): NamedChallenge | undefined {
  const kept = named(readStored(area, keyOf(linked)));
  return kept.ok ? kept.value : undefined;
}
