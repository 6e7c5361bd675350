import { useCallback, useLayoutEffect } from "react";
import { create } from "zustand";
import { type SandboxKind, subjectOf } from "../../playback/store/selectors.ts";
import { useRunState } from "../../playback/live/use.ts";
import type { RunState } from "../../playback/store/run-state.ts";

/** The most recently chosen panel. Its tab is the open one. */
export interface PanelChoice {
  readonly id: string | undefined;
  /** `hand`: by its own title, so it is already in view. `page`: by its tab, or by a button elsewhere. */
  readonly by: "hand" | "page" | "link";
  /** The panels that were expanded or collapsed, by id. */
  readonly open: Readonly<Record<string, boolean>>;
}

export type Choose = (id: string | undefined, by: PanelChoice["by"], open?: PanelChoice["open"]) => void;

const NONE: PanelChoice = { id: undefined, by: "hand", open: {} };

/** This is global, because a page loads shortly after its run starts and the user may choose a panel meanwhile. */
const useChoices = create<Partial<Record<SandboxKind, PanelChoice>> & { appliedLinkTab?: RunState["linkTab"] }>(
  () => ({}),
);

export function useChoice(): readonly [PanelChoice, Choose] {
  const subject = useRunState(subjectOf);
  const choose = useCallback<Choose>(
    (id, by, open = id === undefined ? {} : { [id]: true }) =>
      useChoices.setState((before) => ({ [subject]: { id, by, open: { ...before[subject]?.open, ...open } } })),
    [subject],
  );
  const linked = useRunState((state) => state.linkTab);
  useLayoutEffect(() => {
    if (useChoices.getState().appliedLinkTab === linked) return;
    useChoices.setState({ appliedLinkTab: linked });
    choose(linked?.id, "link");
  }, [linked, choose]);
  return [useChoices((choices) => choices[subject] ?? NONE), choose];
}
