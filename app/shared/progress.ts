/** The steps of the course that this browser has finished, oldest first. Without storage, there are none. */
const KEY = "lockstep.progress";

export function finishedSteps(): string[] {
  try {
    const saved: unknown = JSON.parse(localStorage.getItem(KEY) ?? "[]");
    return Array.isArray(saved) ? saved.filter((id) => typeof id === "string") : [];
  } catch {
    return [];
  }
}

export function finishStep(id: string): void {
  try {
    localStorage.setItem(KEY, JSON.stringify([...finishedSteps().filter((other) => other !== id), id]));
  } catch {
    // Progress is only a convenience.
  }
}

/** The first unfinished step after the one that was finished last. Undefined once all are finished. */
export function currentStep(course: readonly string[], finished: readonly string[]): string | undefined {
  const after = course.indexOf(finished.findLast((id) => course.includes(id)) ?? "") + 1;
  return [...course.slice(after), ...course].find((id) => !finished.includes(id));
}
