import { useCallback, useLayoutEffect } from "react";
import { create } from "zustand";
import { type Subject, subjectOf } from "../../playback/store/subject.ts";
import { useWorld } from "../../playback/store/use.ts";
import type { WorldState } from "../../playback/store/worlds.ts";

/** The panel that was last asked for. Its tab is the open one. */
export interface Choice {
  readonly id: string | undefined;
  /** `hand`: at its own title, so it is in sight. `page`: by its tab, or a button elsewhere. */
  readonly by: "hand" | "page" | "link";
  /** What was folded and unfolded, by id. */
  readonly open: Readonly<Record<string, boolean>>;
}

export type Choose = (id: string | undefined, by: Choice["by"], open?: Choice["open"]) => void;

const NONE: Choice = { id: undefined, by: "hand", open: {} };

/** Not in a page's state: a subject's page comes a little after its run, and the reader may have chosen by then. */
const useChoices = create<Partial<Record<Subject, Choice>> & { heeded?: WorldState["linkTab"] }>(() => ({}));

export function useChoice(): readonly [Choice, Choose] {
  const subject = useWorld(subjectOf);
  const choose = useCallback<Choose>(
    (id, by, open = id === undefined ? {} : { [id]: true }) =>
      useChoices.setState((before) => ({ [subject]: { id, by, open: { ...before[subject]?.open, ...open } } })),
    [subject],
  );
  const linked = useWorld((world) => world.linkTab);
  useLayoutEffect(() => {
    if (useChoices.getState().heeded === linked) return;
    useChoices.setState({ heeded: linked });
    choose(linked?.id, "link");
  }, [linked, choose]);
  return [useChoices((choices) => choices[subject] ?? NONE), choose];
}
