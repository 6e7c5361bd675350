/** Keeps what the user has typed while the dialog is closed. */
import { create } from "zustand";
import type { RunConfig } from "../../../../engine/index.ts";
import { type Draft, draftOf } from "./draft.ts";
import type { Work } from "./work.ts";

/** All runs without a description share one draft, so it follows the user from page to page. */
const UNDESCRIBED = "";

/** By the description that the user began with, so that a draft never hides the description of another run. */
const useWork = create<Readonly<Record<string, Work | undefined>>>(() => ({}));

interface DraftState {
  readonly work: Work;
  readonly setWork: (work: Work) => void;
  /** Shows the running cluster again. Null if the draft already does. */
  readonly discard: (() => void) | null;
  /** Ends the editing of this run's description. The draft remains as the start for a run that has none. */
  readonly finish: () => void;
}

/** @param suggested the first draft, if the run has no description */
export function useDraft(config: RunConfig, suggested?: Draft): DraftState {
  const running = draftOf(config);
  const key = config.topology ? JSON.stringify(running) : UNDESCRIBED;
  const work = useWork((all) => all[key]) ?? { draft: config.topology ? running : (suggested ?? running) };
  const isEdited = JSON.stringify(work.draft) !== JSON.stringify(running);
  return {
    work,
    setWork: (next) => useWork.setState({ [key]: next }),
    discard: isEdited && config.topology ? () => useWork.setState({ [key]: undefined }) : null,
    finish: () => useWork.setState({ [key]: undefined, [UNDESCRIBED]: { draft: work.draft } }),
  };
}
