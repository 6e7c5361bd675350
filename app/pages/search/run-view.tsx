/** One run of the search, below the matrix: what happened in it, and its timeline. */
import { useCallback } from "react";
import type { FailureKind, LabTrial, LabTrialRun } from "../../../engine/lab-stories.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import { linearAxis } from "../../shared/draw/lanes.ts";
import { usePalette } from "../../shared/ui/palette.ts";
import { useAsync } from "../../shared/ui/use-async.ts";
import { useSize } from "../../shared/ui/use-size.ts";
import { LOCK_MESSAGES } from "../../views/lock/messages.ts";
import { LaneRows } from "../../views/stage/timeline/lane-rows.tsx";
import { lanesOf, withMarks } from "../../views/stage/timeline/lanes.ts";
import { ticksFor } from "../../views/timeline/scale.ts";
import { describeRun, labOf, placeText, secondsText, shownUntil } from "./describe.ts";
import { faultTitle } from "./lab-terms.ts";
import { SEARCH_MESSAGES } from "./messages.ts";
import { failureIn } from "./results.ts";
import { RunActions } from "./run-actions.tsx";
import { RUN_MESSAGES } from "./run-messages.ts";
import css from "./run-view.module.css";
import { repeatTrial } from "./worker.ts";

/** The run of a cell that the user has chosen. The search keeps no history of it, so it is repeated. */
export function TrialView({ trial, kind }: { readonly trial: LabTrial; readonly kind: FailureKind }) {
  const messages = useMessages(SEARCH_MESSAGES);
  const run = useAsync(useCallback(() => repeatTrial(trial), [trial]));
  if (run instanceof Error) return <p role="alert">{messages.notOpened(run.message)}</p>;
  if (run === undefined) return <p className={css["run"]}>{messages.loadingRun}</p>;
  return <RunView run={run} kind={kind} isDescribed />;
}

/** On a small screen, the run of a cell is far below it. */
const reveal = (element: HTMLElement | null): void => element?.scrollIntoView({ block: "nearest" });

interface Props {
  readonly run: LabTrialRun;
  /** The failure to show. A run without it shows another failure, if it has one. */
  readonly kind: FailureKind;
  /** False for the smallest counterexample, whose card has its description and its buttons. */
  readonly isDescribed: boolean;
}

export function RunView({ run, kind, isDescribed }: Props) {
  const [messages, lang] = [useMessages(SEARCH_MESSAGES), useLang()];
  const [measure, size] = useSize();
  const { scale } = usePalette();
  const failure = failureIn(run, kind) ?? run.failures[0];
  const title = messages.runTitle(
    run.injected.map(({ fault }) =>
      messages.faultAt(faultTitle(messages, labOf(run), fault.kind), placeText(fault, lang)),
    ),
  );
  const [from, to] = [labOf(run).warmUp, Math.min(run.recording.at, shownUntil(run, failure))];
  const axis = linearAxis({ from, to }, 0, 100);
  // These faults are at one request or one clock, and so begin no span.
  const lanes = withMarks(lanesOf(run.account, to, lang), (of) =>
    run.injected.flatMap(({ fault: { kind, target, client, duration }, at }) => {
      const label =
        of === (target === "leader" ? "cluster" : client) &&
        RUN_MESSAGES[lang].marks[kind]?.(secondsText(duration ?? 0, lang));
      return label ? { kind: "failure", from: at, to, label } : [];
    }),
  );
  return (
    <section ref={isDescribed ? reveal : undefined} className={css["run"]} aria-label={messages.selectedRun}>
      <header>
        <h3>{title}</h3>
        {isDescribed ? <RunActions {...{ run, failure, title }} isPrimary={false} /> : null}
      </header>
      {isDescribed ? <p role="status">{describeRun(run, failure, lang).join(LOCK_MESSAGES[lang].space)}</p> : null}
      <div ref={measure} className={css["plot"]} style={{ "--lanes": lanes.length }} aria-hidden>
        {failure && <span className={css["failure"]} style={{ left: `${axis.xOf(failure.at)}%` }} />}
        <LaneRows lanes={lanes} axis={axis} />
        {ticksFor(to - from, size?.width ?? 0, 90 * scale).map((tick) => (
          <span key={tick} className={css["tick"]} style={{ left: `${axis.xOf(from + tick)}%` }}>
            {secondsText(tick, lang)}
          </span>
        ))}
      </div>
    </section>
  );
}
