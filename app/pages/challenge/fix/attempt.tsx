/** A "Fix it" challenge: the editor or the settings, and what the search makes of them. */
import { type ComponentType, lazy, Suspense, useEffect, useState } from "react";
import type { FixChallenge, Repair, Setting } from "../../../../engine/api/challenge.ts";
import { isEqual } from "../../../../engine/index.ts";
import { type LabConfig, lineOfStep, paramsOf, programOf, switchedOffIn } from "../../../../engine/api/lock-labs.ts";
import type { Lang } from "../../../i18n/lang.ts";
import { localize } from "../../../i18n/messages.ts";
import { useLang, useMessages } from "../../../i18n/store.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { Select } from "../../../shared/ui/select.tsx";
import { localizeComment } from "../../../views/live/panels/code/comments.ts";
import { pseudoCodeOf } from "../../../views/report/matrix-model.ts";
import { SEARCH_MESSAGES } from "../../../views/report/messages.ts";
import { Progress } from "../../failures/progress.tsx";
import css from "../challenge.module.css";
import { isClaim, type Opened, type Origin } from "../claims.tsx";
import { CHALLENGE_MESSAGES } from "../messages.ts";
import type { AttemptProps } from "../page.tsx";
import { Brief, Checklist, type GoalRow, Help, Solved } from "../parts.tsx";
import { FailedRun } from "./outcome.tsx";
import { type Phase, phaseOf } from "./phase.ts";
import { shortfallText } from "./shortfall.ts";
import { type Check, useCheck } from "./use-check.ts";

const Editor = lazy(async () => ({ default: (await import("../../sandbox/code/editor.tsx")).Editor }));
const ignore = (): void => undefined;

export const fixAttempt =
  (challenge: FixChallenge): ComponentType<AttemptProps> =>
  (props) => <Attempt challenge={challenge} {...props} />;

const startOf = ({ subject }: FixChallenge): Repair =>
  "program" in subject ? subject.program : subject.settings.map(() => 0);

/** The repair that was last sent to the search. */
interface Request {
  readonly repair: Repair;
  readonly origin: Origin;
  readonly opened: Opened;
}

/** The message for each phase that ends a check without a win. */
const SETBACKS: Partial<Record<Phase, "unsolved" | "engineFailed">> = {
  refused: "unsolved",
  failed: "unsolved",
  crashed: "engineFailed",
};

function Attempt({
  challenge,
  opened,
  onAttempt,
  onRestart,
  onVerdict,
  onSolution,
  onward,
  ...brief
}: AttemptProps & { readonly challenge: FixChallenge }) {
  const [messages, lang] = [useMessages(CHALLENGE_MESSAGES), useLang()];
  const given: Request = { repair: (opened.answer ?? startOf(challenge)) as Repair, opened, origin: opened.origin };
  const [repair, setRepair] = useState(given.repair);
  const [request, setRequest] = useState(given);
  if (opened !== request.opened) {
    setRepair(given.repair);
    setRequest(given);
  }
  const check = useCheck(challenge, request);
  const { pass, search, problem, judgement } = check;
  const phase: Phase = isEqual(repair, request.repair) ? phaseOf(check) : "edited";
  const setback = SETBACKS[phase];
  const hasSearch = phase !== "edited" && phase !== "refused";
  const violated = judgement?.violated;

  useEffect(() => {
    onSolution(phase === "solved" ? request.repair : undefined, request.origin === "player");
    if (!isClaim(request.origin) || request.opened.answer === undefined) return;
    if (phase === "solved") onVerdict(null);
    else if (setback) onVerdict((shown) => CHALLENGE_MESSAGES[shown][setback]);
  }, [phase, setback, request, onVerdict, onSolution]);

  const edit = (next: Repair): void => {
    setRepair(next);
    onAttempt(next);
  };
  const submit = (next: Repair, report: (repair: Repair) => void): void => {
    setRepair(next);
    setRequest({ repair: next, opened, origin: "player" });
    report(next);
  };
  const solved = opened.origin === "course" ? messages.shownSolution : messages.solved;
  const example = violated?.example ?? judgement?.shortfall?.run;
  const line = problem?.line ?? lineOfStep(violated?.example?.trial.faults[0]?.step ?? "");
  return (
    <main className={css["board"]} data-kind="fix">
      <div className={css["side"]}>
        <Brief challenge={challenge} {...brief} />
        <Checklist rows={rowsOf(challenge, hasSearch ? check : undefined, lang)} />
        {phase === "solved" && <Solved lesson={challenge.lesson}>{onward}</Solved>}
        <Help hints={challenge.hints}>
          <Button onClick={() => submit(startOf(challenge), onRestart)}>{messages.again}</Button>
        </Help>
      </div>
      <div className={css["run"]}>
        <div className={css["subject"]}>
          {"settings" in challenge.subject ? (
            <Settings settings={challenge.subject.settings} chosen={repair as readonly number[]} onChange={edit} />
          ) : (
            <Suspense>
              <Editor
                // A new editor has no undo history that could bring the course's solution back.
                key={opened.origin}
                text={String(repair)}
                label={messages.program}
                clients={[]}
                notes={phase !== "edited" && line ? [{ line }] : []}
                shownLine={phase === "refused" ? line || undefined : undefined}
                onEdit={edit}
                onBreakpoints={ignore}
                onAction={ignore}
              />
            </Suspense>
          )}
          <div className={css["submit"]}>
            <Button look="solid" onClick={() => submit(repair, onAttempt)}>
              {messages.check}
            </Button>
            {hasSearch && (
              <Progress pass={pass} onCancel={() => search?.cancel()} onRestart={() => setRequest({ ...request })} />
            )}
          </div>
          {"lab" in challenge.subject && <Listing lab={check.spec?.config.lab ?? challenge.subject.lab} />}
        </div>
        <div className={css["outcome"]} data-stale={phase === "edited" ? "" : undefined}>
          <p role="status" data-problem={phase === "refused" ? "" : undefined}>
            {phase === "edited" ? messages.changed : problem && messages.line(problem.line, problem.untested)}
            <span className="sr-only">{phase === "solved" ? solved : setback && messages[setback]}</span>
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
  const evidence = shortfall ? shortfallText(shortfall, lang) : messages.worksAbout;
  return [...rows, { text: messages.works, state: shortfall ? "failed" : isComplete ? "reached" : "open", evidence }];
}

/** The lines that a counterexample refers to. Those that the settings switch off are struck out. */
function Listing({ lab }: { readonly lab: LabConfig }) {
  const lines = pseudoCodeOf(programOf(lab, 0));
  const isOff = switchedOffIn(programOf(lab, 0), lines, paramsOf(lab, 0));
  const lang = useLang();
  return (
    <details className={css["listing"]}>
      <summary>{useMessages(CHALLENGE_MESSAGES).program}</summary>
      <ol>
        {lines.map((line, i) => {
          const text = localizeComment(line.text, lang);
          return <li key={i}>{isOff(line) ? <s>{text}</s> : text}</li>;
        })}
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
