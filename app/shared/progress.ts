/** The steps of the course that this browser has finished, oldest first. Without storage, there are none. */
import { stepOfStory } from "../../engine/replay.ts";
import { textOf } from "./link/text-of.ts";

const KEY = "lockstep.progress";
const FILE_BYTES_MAX = 100_000;

export function finishedSteps(): string[] {
  try {
    const saved: unknown = JSON.parse(localStorage.getItem(KEY) ?? "[]");
    return Array.isArray(saved) ? saved.filter((id) => typeof id === "string").map(stepOfStory) : [];
  } catch {
    return [];
  }
}

/** @returns false if storage is blocked or full */
export function finishSteps(...ids: readonly string[]): boolean {
  try {
    localStorage.setItem(KEY, JSON.stringify([...finishedSteps().filter((other) => !ids.includes(other)), ...ids]));
    return true;
  } catch {
    return false;
  }
}

export const progressFile = (): Blob =>
  new Blob([JSON.stringify({ progress: 1, finished: finishedSteps() }, null, 2)], { type: "application/json" });

/** Adds the file's steps to those that are finished. Steps that this course does not have are ignored. */
export async function importProgress(
  file: Blob,
  course: readonly string[],
): Promise<"imported" | "not-progress" | "no-storage"> {
  try {
    const { progress, finished } = JSON.parse(await textOf(file.slice(0, FILE_BYTES_MAX))) as Record<string, unknown>;
    if (progress !== 1 || !Array.isArray(finished)) return "not-progress";
    return finishSteps(...new Set((finished as string[]).map(stepOfStory).filter((id) => course.includes(id))))
      ? "imported"
      : "no-storage";
  } catch {
    return "not-progress";
  }
}

/** The first unfinished step after the one that was finished last. Undefined once all are finished. */
export function currentStep(course: readonly string[], finished: readonly string[]): string | undefined {
  const after = course.indexOf(finished.findLast((id) => course.includes(id)) ?? "") + 1;
  return [...course.slice(after), ...course].find((id) => !finished.includes(id));
}
