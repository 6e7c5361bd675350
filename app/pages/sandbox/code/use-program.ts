/** Keeps the editor's text and the sandbox's run in step. An edit restarts the run, and a link replaces the text. */
import { useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from "react";
import { messageOf } from "../../../playback/engine/engine.ts";
import { usePlayer } from "../../../playback/live/use.ts";
import { useEditorState } from "../editor-state.ts";
import { type Outcome, prepareUnchanged, prepareWithDraft } from "./drafting.ts";
import { type Draft, drafts } from "./drafts.ts";
import { play, STARTING_POINTS } from "./start.ts";

/** Long enough to skip most of the broken states between two keystrokes. */
const SETTLE_MS = 50;

export interface Program {
  /** A client, or a module joined with its driver. */
  readonly text: string;
  /** Undefined until the text has been compiled and tried. */
  readonly outcome: Outcome | undefined;
  /** Undefined for a starting point or a link's code that the user has not changed. */
  readonly draft: Draft | undefined;
  /** @param isWhole the text replaces all of the previous one, and so begins another draft */
  readonly edit: (text: string, isWhole: boolean) => void;
  /** Shows a draft, or the text of a starting point. */
  readonly show: (chosen: Draft | string) => void;
}

export const startingPointOf = (text: string): string | undefined =>
  [...STARTING_POINTS].find(([, source]) => source === text)?.[0];

/** The text came with a link or a run file, and the user has not changed it. */
export const isLinked = ({ text, draft }: Program): boolean =>
  draft === undefined && text.trim() !== "" && startingPointOf(text) === undefined;

type Shown = Pick<Program, "text" | "draft">;

const shownAs = (chosen: Draft | string): Shown =>
  typeof chosen === "string" ? { text: chosen, draft: undefined } : { text: chosen.text, draft: chosen };

/** The user's draft with this text, or else the text itself. */
const recognize = (source: string): Draft | string =>
  (startingPointOf(source) === undefined && drafts.list().find(({ text }) => text === source)) || source;

/** After a reload, the draft may be ahead of its run. */
function resume(source: string): Shown {
  const { shown } = drafts;
  return shownAs(shown !== undefined && [shown.ran, shown.text].includes(source) ? shown : recognize(source));
}

/**
 * The run that the editor last knew of. While it is `starting`, the sandbox may still show earlier runs. Once it is
 * `shown`, a run with another source must have come from outside the editor, such as from a link.
 */
interface KnownRun {
  readonly is: "starting" | "shown";
  readonly source: string;
}

/** @param source that of the run on screen */
export function useProgram(source: string): Program {
  const player = usePlayer();
  const [{ text, draft }, setShown] = useState(() => resume(source));
  const [outcome, setOutcome] = useState<Outcome>();
  const run = useRef<KnownRun>({ is: "shown", source });

  useEffect(() => {
    if (run.current.is === "starting" || source === run.current.source) return;
    run.current = { is: "shown", source };
    setShown(shownAs(recognize(source)));
  }, [source]);

  useLayoutEffect(() => drafts.show(draft), [draft]);
  useEffect(() => {
    if (source === draft?.text) drafts.setRan(source);
  }, [source, draft]);
  useEffect(() => {
    useEditorState.setState({ text });
    return () => useEditorState.setState({ text: undefined });
  }, [text]);

  const edit = (next: string, isWhole: boolean): void => {
    if (isWhole) drafts.add(next, source);
    else drafts.edit(next, source);
    setShown({ text: next, draft: drafts.shown });
  };
  const adopt = useEffectEvent((given: string, drafted: string) => {
    // A keystroke is saved before it is rendered, and must not be lost to the draft for an earlier text.
    if (drafts.shown?.text === given) edit(drafted, false);
  });

  useEffect(() => {
    let isCurrent = true;
    const start = async (): Promise<void> => {
      // A link keeps the driver with which it was recorded.
      const prepared = await (text === run.current.source ? prepareUnchanged : prepareWithDraft)(text);
      if (!isCurrent) return;
      if (prepared.text !== text) return adopt(text, prepared.text);
      if ("spec" in prepared && text !== run.current.source) {
        const starting: KnownRun = { is: "starting", source: text };
        run.current = starting;
        await play(player, prepared.spec).finally(() => {
          if (run.current === starting) run.current = { is: "shown", source: text };
        });
      }
      // The search would compete with the run's start for the cores.
      if (isCurrent) setOutcome(prepared);
    };
    const fail = (error: unknown): void => {
      if (isCurrent) setOutcome({ text, untested: messageOf(error), line: 0 });
    };
    const timer = setTimeout(() => void start().catch(fail), SETTLE_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [text, player]);

  return {
    text,
    outcome: outcome?.text === text ? outcome : undefined,
    draft,
    edit,
    show: (chosen) => setShown(shownAs(chosen)),
  };
}
