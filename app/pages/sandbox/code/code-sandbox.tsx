/** The lock sandbox for a user's program: the editor and its debugger, beside the search's verdicts and the stage. */
import { useEffect, useMemo, useState } from "react";
import { diagnosisOf, type FoundLimit, type FoundMistake, reportCardOf } from "../../../../engine/api/fault-search.ts";
import { type LabSource, placeOf } from "../../../../engine/api/lock-labs.ts";
import { useLang, useMessages } from "../../../i18n/store.ts";
import type { LivePlayback } from "../../../playback/live/controls.ts";
import { usePlayer, useRunState } from "../../../playback/live/use.ts";
import { verdictOf } from "../../../shared/view/lock-facts.ts";
import { useSelectedClient } from "../../../views/live/debugger/selection.ts";
import { closeDebugger, setOwnBreakpoints } from "../../../views/live/debugger/session.ts";
import { useSession } from "../../../views/live/debugger/session-state.ts";
import { useClients, usePositionOf } from "../../../views/live/debugger/use-clients.ts";
import { LockStage } from "../../../views/live/lock/stage.tsx";
import { LockHeadline } from "../../../views/live/plain/lock-headline.tsx";
import { listingId } from "../../../views/live/panels/code/listing-reader.ts";
import { type LabSpec, refusalIn, STARTING, useSearch } from "../../failures/search.ts";
import { endIdleWorkers, repeatTrial } from "../../failures/worker.ts";
import { Frame } from "../frame.tsx";
import type { Panel } from "../panel-state.ts";
import css from "./code.module.css";
import { Inspector } from "./inspector.tsx";
import type { LineNote } from "./marks.ts";
import { CODE_MESSAGES } from "./messages.ts";
import { clientMarksOf, errorNotes, mistakeNote } from "./notes.ts";
import { SourceEditor } from "./source-editor.tsx";
import { Toolbar } from "./toolbar.tsx";
import { isLinked, type Program, useProgram } from "./use-program.ts";
import { VerdictStrip } from "./verdict-strip.tsx";
import { watchRun } from "./watch.ts";

interface Props {
  /** That of the run on screen. */
  readonly source: LabSource;
  readonly panels: readonly Panel[];
  readonly onCard: () => void;
  readonly onBack: () => void;
}

export default function CodeSandbox({ source, panels, onCard, onBack }: Props) {
  const [player, lang] = [usePlayer(), useLang()];
  const running = useRunState(({ spec }) => spec) as LabSpec;
  const program = useProgram(source.text);
  const { outcome, text } = program;
  // In one column, a link's run comes before its code. An edit must not reorder the page.
  const [runLeads] = useState(() => isLinked(program));
  const spec = outcome && "spec" in outcome ? outcome.spec : undefined;
  const [, { singles }, found] = useSearch(spec ?? running, spec !== undefined);
  const results = spec && found;
  const card = useMemo(() => (results ? reportCardOf(results) : []), [results]);
  const diagnosis = useMemo(() => (results ? diagnosisOf(results) : undefined), [results]);

  useEffect(
    () => () => {
      endIdleWorkers();
      closeDebugger(player);
    },
    [player],
  );
  const isOver = useRunState(({ view }) => view.lab !== null && verdictOf(view.lab).is === "over");
  useEffect(() => {
    if (isOver) player.pause();
  }, [isOver, player]);

  const refusal = spec && refusalIn(singles);
  const thrown = results?.plan.baselines.flatMap(({ troubles }) => troubles) ?? [];
  const mistakes = diagnosis?.mistakes ?? [];
  const notes = [
    ...mistakes.map((mistake) => mistakeNote(mistake, text, lang)),
    ...errorNotes([...(refusal ? [refusal] : []), ...thrown], lang),
  ];
  const onWatch = (found: FoundMistake | FoundLimit | undefined): void =>
    void (found && watch(player, found).catch((error: unknown) => player.reportError(error)));
  const onAction = ({ line, title }: LineNote): void =>
    onWatch(mistakes[notes.findIndex((note) => note.line === line && note.title === title)]);
  const side = (
    <>
      <Toolbar {...{ program, source, onBack }} current={spec?.config.lab.source} />
      <Workbench {...{ program, source, notes, onAction }} />
    </>
  );
  const drawing = (
    <div className={css["subject"]} data-leads={runLeads ? "" : undefined}>
      <VerdictStrip {...{ card, diagnosis, onCard, onWatch }} pass={spec ? singles : outcome ? null : STARTING} />
      <LockStage />
    </div>
  );
  return <Frame plain={{ Headline: LockHeadline, side, drawing, isWide: true }} panels={panels} />;
}

async function watch(player: LivePlayback, found: FoundMistake | FoundLimit): Promise<void> {
  const run = await repeatTrial(found.run.trial, undefined);
  const moment = "line" in found ? { ...found, at: found.damage?.at ?? found.at } : run.failures[0];
  if (moment === undefined) return;
  await watchRun(player, run, { at: moment.at, client: run.injected[0]?.fault.client ?? moment.client });
}

interface WorkbenchProps {
  readonly program: Program;
  readonly source: LabSource;
  readonly onAction: (note: LineNote) => void;
  readonly notes: readonly LineNote[];
}

/** The part that follows the playhead. */
function Workbench({ program, source, notes, onAction }: WorkbenchProps) {
  const { text, outcome } = program;
  const [player, messages] = [usePlayer(), useMessages(CODE_MESSAGES)];
  const [clients = [], selectedId, positionOf] = [useClients(), useSelectedClient(), usePositionOf()];
  const isStepping = useSession(({ report }) => report !== null);
  const [lines, setLines] = useState<readonly number[]>([]);
  const selected = clients.find(({ id }) => id === selectedId) ?? clients[0];
  const listing = selected && listingId(selected);
  useEffect(() => {
    if (listing !== undefined) setOwnBreakpoints(player, listing, lines);
  }, [player, listing, lines]);

  const hint = source.hasFixedWork ? messages.fixedWork : messages.hint;
  const problem = outcome && "untested" in outcome ? outcome : undefined;
  const marks = clientMarksOf(text === source.text ? clients : [], positionOf);
  const stepped = isStepping && selected ? positionOf(selected).line : undefined;
  const all = problem ? (problem.line === 0 ? [] : [{ line: problem.line, title: problem.untested }]) : notes;
  return (
    <>
      <SourceEditor
        {...{ program, onAction }}
        clients={marks}
        notes={all}
        steppedLine={stepped === undefined ? undefined : stepped + 1}
        onBreakpoints={setLines}
      />
      {selected && (
        <Inspector
          {...{ clients, selected }}
          problem={
            problem &&
            `${messages.problem(placeOf(text, problem.line), problem.untested.replace(/(?<![.?])$/, "."))} ${messages.lastGood}`
          }
          hint={hint}
        />
      )}
    </>
  );
}
