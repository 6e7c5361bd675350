/** Keeps the user's last program in `localStorage`. */
import * as v from "valibot";

const NAME = "lockstep-program";
/** `ran` is the last text that ran. It tells the draft's own run from one that came in a link. */
const DraftSchema = v.object({ text: v.string(), ran: v.string() });

export type Draft = v.InferOutput<typeof DraftSchema>;

/** For a browser that blocks storage. */
let inMemory: Draft | undefined;

export function loadDraft(): Draft | undefined {
  try {
    return inMemory ?? v.parse(DraftSchema, JSON.parse(localStorage.getItem(NAME) ?? ""));
  } catch {
    return undefined;
  }
}

/** @returns false if storage is blocked or full */
export function saveDraft(draft: Draft): boolean {
  inMemory = draft;
  try {
    localStorage.setItem(NAME, JSON.stringify(draft));
    return true;
  } catch {
    return false;
  }
}
