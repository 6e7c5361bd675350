/** The steps of the course that this browser has finished, and its predictions. Without storage, there are none. */
import { decodeText } from "../../engine/index.ts";
import { stepOfStory } from "../../engine/api/replay.ts";
import { bytesOf } from "./link/bytes-of.ts";
import { readStored, writeStored } from "./storage.ts";

const KEY = "lockstep.progress";
const PREDICTIONS_KEY = "lockstep.predictions";
const FILE_BYTES_MAX = 100_000;

/** Whether the reader's latest prediction was right, by the id of its lesson. */
export type Predictions = Readonly<Record<string, boolean>>;

/** Oldest first. */
export function finishedSteps(): string[] {
  const saved = readStored("localStorage", KEY);
  return Array.isArray(saved) ? saved.filter((id) => typeof id === "string").map(stepOfStory) : [];
}

/** @returns false if storage is blocked or full */
export function finishSteps(...ids: readonly string[]): boolean {
  return writeStored("localStorage", KEY, [...finishedSteps().filter((other) => !ids.includes(other)), ...ids]);
}

function predictionsIn(saved: unknown, course?: readonly string[]): Predictions {
  const entries = Object.entries(typeof saved === "object" && !Array.isArray(saved) ? (saved ?? {}) : {});
  return Object.fromEntries(
    entries.filter(([id, isRight]) => typeof isRight === "boolean" && (course?.includes(id) ?? true)),
  );
}

export const savedPredictions = (): Predictions => predictionsIn(readStored("localStorage", PREDICTIONS_KEY));

/** @returns false if storage is blocked or full */
export function savePredictions(predictions: Predictions): boolean {
  return writeStored("localStorage", PREDICTIONS_KEY, { ...savedPredictions(), ...predictions });
}

export function progressFile(): Blob {
  const content = { progress: 1, finished: finishedSteps(), predictions: savedPredictions() };
  return new Blob([JSON.stringify(content, null, 2)], { type: "application/json" });
}

/** Adds the file's steps and predictions to this browser's. Steps that this course does not have are ignored. */
export async function importProgress(
  file: Blob,
  course: readonly string[],
): Promise<"imported" | "no-steps" | "not-progress" | "not-unicode" | "no-storage"> {
  const { text, isValid } = decodeText(await bytesOf(file.slice(0, FILE_BYTES_MAX)));
  if (!isValid) return "not-unicode";
  try {
    const content = JSON.parse(text) as Record<string, unknown>;
    const { progress, finished, predictions } = content;
    if (progress !== 1 || !Array.isArray(finished)) return "not-progress";
    const steps = new Set((finished as string[]).map(stepOfStory).filter((id) => course.includes(id)));
    if (!finishSteps(...steps) || !savePredictions(predictionsIn(predictions, course))) return "no-storage";
    return steps.size > 0 ? "imported" : "no-steps";
  } catch {
    return "not-progress";
  }
}

/** The first unfinished step after the one that was finished last. Undefined once all are finished. */
export function currentStep(course: readonly string[], finished: readonly string[]): string | undefined {
  const after = course.indexOf(finished.findLast((id) => course.includes(id)) ?? "") + 1;
  return [...course.slice(after), ...course].find((id) => !finished.includes(id));
}
