/** A "Fix it" challenge: the editor or the settings, and what the search makes of them. */
import { type ComponentType, lazy, Suspense, useEffect, useState } from "react";
import type { FixChallenge, Repair, Setting } from "../../../../engine/challenge.ts";
import { clientName, isEqual } from "../../../../engine/index.ts";
import { type LabConfig, lineOfStep, paramsOf, programOf, switchedOffIn } from "../../../../engine/lab-stories.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { localize } from "../../../i18n/messages.ts";
import { useLang, useMessages } from "../../../i18n/store.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { Select } from "../../../shared/ui/select.tsx";
import { pseudoCodeOf } from "../../search/matrix-model.ts";
import { SEARCH_MESSAGES } from "../../search/messages.ts";
import { Progress } from "../../search/progress.tsx";
import css from "../challenge.module.css";
import { CHALLENGE_MESSAGES } from "../messages.ts";
import type { AttemptProps } from "../page.tsx";
import { Brief, Checklist, type GoalRow, Help, Solved } from "../parts.tsx";
import { FailedRun } from "./outcome.tsx";
import { type Check, useCheck } from "./use-check.ts";

const Editor = lazy(async () => ({ default: (await import("../../sandbox/code/editor.tsx")).Editor }));
const ignore = (): void => undefined;

export const fixAttempt =
  (challenge: FixChallenge): ComponentType<AttemptProps> =>
  (props) => <Attempt challenge={challenge} {...props} />;

const startOf = ({ subject }: FixChallenge): Repair =>
  "program" in subject ? subject.program : subject.settings.map(() => 0);

function Attempt({
  challenge,
  opened,
  onAttempt,
  onVerdict,
  onSolution,
  onward,
  ...brief
}: AttemptProps & { readonly challenge: FixChallenge }) {
  const [messages, lang] = [useMessages(CHALLENGE_MESSAGES), useLang()];
  const given = { repair: (opened.answer ?? startOf(challenge)) as Repair, opened, isLinked: opened.isLinked };
  const [repair, setRepair] = useState(given.repair);
  const [request, setRequest] = useState(given);
  if (opened !== request.opened) {
    setRepair(given.repair);
    setRequest(given);
  }
  const check = useCheck(challenge, request);
  const { pass, search, problem, judgement } = check;
  const isChecked = isEqual(repair, request.repair);
  const isSolved = isChecked && judgement?.isSolved === true;
  const violated = judgement?.violated;
  const hasFailed =
    Boolean(problem ?? violated ?? judgement?.shortfall) || (judgement?.isComplete === true && !judgement.isSolved);
  const hasStopped = pass.status === "failed";

  useEffect(() => {
    const reason = hasFailed ? "unsolved" : "engineFailed";
    if (request.isLinked && isChecked && (isSolved || hasFailed || hasStopped))
      onVerdict(request.opened, isSolved ? null : (shown) => CHALLENGE_MESSAGES[shown][reason]);
    onSolution(isSolved ? request.repair : undefined, !request.isLinked);
  }, [isChecked, isSolved, hasFailed, hasStopped, request, onVerdict, onSolution]);

  const edit = (next: Repair): void => {
    setRepair(next);
    onAttempt(next);
  };
  const submit = (next: Repair): void => {
    edit(next);
    onSolution(undefined, true);
    setRequest({ repair: next, opened, isLinked: false });
  };
  const example = violated?.example ?? judgement?.shortfall?.run;
  const line = problem?.line ?? lineOfStep(violated?.example?.trial.faults[0]?.step ?? "");
  return (
    <main className={css["board"]} data-kind="fix">
      <div className={css["side"]}>
        <Brief challenge={challenge} {...brief} />
        <Checklist rows={rowsOf(challenge, isChecked && !problem ? check : undefined, lang)} />
        {isSolved && <Solved lesson={challenge.lesson}>{onward}</Solved>}
        <Help hints={challenge.hints}>
          <Button onClick={() => submit(startOf(challenge))}>{messages.again}</Button>
        </Help>
      </div>
      <div className={css["run"]}>
        <div className={css["subject"]}>
          {"settings" in challenge.subject ? (
            <Settings settings={challenge.subject.settings} chosen={repair as readonly number[]} onChange={edit} />
          ) : (
            <Suspense>
              <Editor
                text={String(repair)}
                label={messages.program}
                clients={[]}
                notes={isChecked && line ? [{ line }] : []}
                shownLine={isChecked && problem ? line || undefined : undefined}
                onEdit={edit}
                onBreakpoints={ignore}
                onAction={ignore}
              />
            </Suspense>
          )}
          <div className={css["submit"]}>
            <Button look="solid" onClick={() => submit(repair)}>
              {messages.check}
            </Button>
            {isChecked && !problem && (
              <Progress pass={pass} onCancel={() => search?.cancel()} onRestart={() => setRequest({ ...request })} />
            )}
          </div>
          {"lab" in challenge.subject && <Listing lab={check.spec?.config.lab ?? challenge.subject.lab} />}
        </div>
        <div className={css["outcome"]} data-stale={isChecked ? undefined : ""}>
          <p role="status" data-problem={isChecked && problem ? "" : undefined}>
            {isChecked ? problem && messages.line(problem.line, problem.untested) : messages.changed}
            <span className="sr-only">
              {isSolved ? messages.solved : isChecked && hasFailed ? messages.unsolved : ""}
            </span>
          </p>
          {example && !problem && <FailedRun example={example} property={violated?.property ?? "no-progress"} />}
        </div>
      </div>
    </main>
  );
}

/** @param check undefined if what is on screen has not been searched */
function rowsOf({ goals }: FixChallenge, check: Check | undefined, lang: Lang): GoalRow[] {
  const [messages, search] = [CHALLENGE_MESSAGES[lang], SEARCH_MESSAGES[lang]];
  const { cells = [], shortfall, isComplete } = check?.judgement ?? {};
  const rows = goals.map(({ text }, i): GoalRow => {
    const cell = cells[i];
    if (cell === undefined) return { text: localize(text, lang), state: "open", evidence: messages.notChecked };
    const state = cell.verdict === "held" ? "reached" : cell.verdict === "pending" ? "open" : "failed";
    const detail = cell.reason ? search.whyUntested(cell.reason, cell.property) : search.detail(cell);
    return {
      text: localize(text, lang),
      state,
      evidence: [search.verdicts[cell.verdict], detail].filter(Boolean).join(" · "),
    };
  });
  const evidence = shortfall
    ? messages.shortfalls[shortfall.why](clientName(shortfall.client ?? ""))
    : messages.worksAbout;
  return [...rows, { text: messages.works, state: shortfall ? "failed" : isComplete ? "reached" : "open", evidence }];
}

/** The lines that a counterexample refers to. Those that the settings switch off are struck out. */
function Listing({ lab }: { readonly lab: LabConfig }) {
  const lines = pseudoCodeOf(programOf(lab, 0));
  const isOff = switchedOffIn(programOf(lab, 0), lines, paramsOf(lab, 0));
  return (
    <details className={css["listing"]}>
      <summary>{useMessages(CHALLENGE_MESSAGES).program}</summary>
      <ol>
        {lines.map((line, i) => (
          <li key={i}>{isOff(line) ? <s>{line.text}</s> : line.text}</li>
        ))}
      </ol>
    </details>
  );
}

interface SettingsProps {
  readonly settings: readonly Setting[];
  readonly chosen: readonly number[];
  readonly onChange: (chosen: readonly number[]) => void;
}

function Settings({ settings, chosen, onChange }: SettingsProps) {
  const [messages, lang] = [useMessages(CHALLENGE_MESSAGES), useLang()];
  return (
    <section className={css["settings"]} aria-label={messages.settings}>
      <h2>{messages.settings}</h2>
      {settings.map(({ label, choices }, i) => (
        <Select
          key={i}
          label={localize(label, lang)}
          value={String(chosen[i])}
          options={choices.map((choice, k) => ({ value: String(k), text: localize(choice.label, lang) }))}
          onChange={(value) => onChange(chosen.with(i, Number(value)))}
        />
      ))}
    </section>
  );
}
