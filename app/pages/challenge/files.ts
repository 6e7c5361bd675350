/** A challenge's file. The URL never has an author's solution, so the tab that opened the file keeps a copy. */
import { revisionsOf } from "../../../engine/challenge.ts";
import { type Answer, fingerprintOf, named, type NamedChallenge } from "../../shared/challenge/file.ts";
import { readStored, writeStored } from "../../shared/storage.ts";
import { saveFile } from "../../shared/ui/save-file.ts";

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
  return writeStored("sessionStorage", keyOf(opened), fileOf(opened, opened.challenge.solution));
}

/** The same challenge with its author's solution, if this tab has opened its file. */
export function keptFile(linked: NamedChallenge): NamedChallenge | undefined {
  const kept = named(readStored("sessionStorage", keyOf(linked)));
  return kept.ok ? kept.value : undefined;
}
