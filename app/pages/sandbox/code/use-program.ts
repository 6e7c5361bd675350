/** Keeps the editor's text and the sandbox's run in step. An edit restarts the run, and a link replaces the text. */
import { useEffect, useRef, useState } from "react";
import { messageOf } from "../../../playback/engine/engine.ts";
import { usePlayer } from "../../../playback/live/use.ts";
import { type Prepared, prepareProgram } from "../../search/program.ts";
import { loadDraft, saveDraft } from "./draft.ts";
import { play, STARTING_POINTS } from "./start.ts";

/** Long enough to skip most of the broken states between two keystrokes. */
const SETTLE_MS = 50;

type Outcome = Prepared & { readonly text: string };

export interface Program {
  readonly text: string;
  /** Undefined until the text has been compiled and tried. */
  readonly outcome: Outcome | undefined;
  /** The text came with a link or a run file, and the user has not changed it. */
  readonly isLinked: boolean;
  readonly isKept: boolean;
  readonly edit: (text: string) => void;
}

export const startingPointOf = (text: string): string | undefined =>
  [...STARTING_POINTS].find(([, source]) => source === text)?.[0];

function textFor(source: string): string {
  const draft = loadDraft();
  return draft?.ran === source ? draft.text : source;
}

/** @param source that of the run on screen */
export function useProgram(source: string): Program {
  const player = usePlayer();
  const [text, setText] = useState(() => textFor(source));
  const [outcome, setOutcome] = useState<Outcome>();
  const [isKept, setKept] = useState(true);
  /** The source of the run that is on screen or on its way, and how many runs are on their way. */
  const run = useRef({ source, starting: 0 });

  useEffect(() => {
    if (run.current.starting > 0 || source === run.current.source) return;
    run.current.source = source;
    setText(textFor(source));
  }, [source]);

  useEffect(() => {
    let isCurrent = true;
    const start = async (): Promise<void> => {
      const prepared = await prepareProgram(text);
      if (!isCurrent) return;
      if ("spec" in prepared && text !== run.current.source) {
        run.current.source = text;
        run.current.starting += 1;
        if (loadDraft()?.text === text) saveDraft({ text, ran: text });
        await play(player, prepared.spec).finally(() => (run.current.starting -= 1));
      }
      // The search would compete with the run's start for the cores.
      if (isCurrent) setOutcome({ text, ...prepared });
    };
    const timer = setTimeout(
      () => start().catch((error: unknown) => isCurrent && setOutcome({ text, untested: messageOf(error), line: 0 })),
      SETTLE_MS,
    );
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [text, player]);

  return {
    text,
    outcome: outcome?.text === text ? outcome : undefined,
    isLinked: startingPointOf(text) === undefined && loadDraft()?.text !== text,
    isKept,
    edit(next) {
      // Looking at a starting point must not cost the user their draft.
      if (startingPointOf(next) === undefined) setKept(saveDraft({ text: next, ran: run.current.source }));
      setText(next);
    },
  };
}
