import { type FailureKind, type LabTrialRun, failureIn } from "../../../engine/api/fault-search.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import { linearAxis } from "../../shared/draw/lanes.ts";
import { usePalette } from "../../shared/ui/palette.ts";
import { useSize } from "../../shared/ui/use-size.ts";
import { LaneRows } from "../../views/stage/timeline/lane-rows.tsx";
import { lanesOf, withMarks } from "../../views/stage/timeline/lanes.ts";
import { ticksFor } from "../../views/live/timeline/scale.ts";
import { labOf } from "../../views/report/causes.ts";
import { placeText, secondsText, shownUntil } from "../../views/report/describe.ts";
import { faultTitle } from "../../views/report/lab-terms.ts";
import { SEARCH_MESSAGES } from "../../views/report/messages.ts";
import { RUN_MESSAGES } from "../../views/report/run-messages.ts";
import css from "./run-view.module.css";

/** On a small screen, the run of a cell is far below it. */
const reveal = (element: HTMLElement | null): void => element?.scrollIntoView({ block: "nearest" });

interface Props {
  readonly run: LabTrialRun;
  readonly property: FailureKind;
  /** Whether the user chose the run. */
  readonly isChosen: boolean;
}

export function RunView({ run, property, isChosen }: Props) {
  const [messages, lang] = [useMessages(SEARCH_MESSAGES), useLang()];
  const [measure, size] = useSize();
  const { scale } = usePalette();
  const failure = failureIn(run, property);
  const count = run.account.writes.findLast((write) => write.count)?.count;
  const title = messages.runTitle(
    run.injected.map(({ fault }) =>
      messages.faultAt(faultTitle(messages, labOf(run), fault.kind), placeText(run, fault, lang)),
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
    <section ref={isChosen ? reveal : undefined} className={css["run"]} aria-label={messages.selectedRun}>
      <header>
        <h3>{title}</h3>
        {count && (
          <p data-violated={count.value === count.expected ? undefined : ""}>
            {messages.finalCount(count.value, count.expected)}
          </p>
        )}
      </header>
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
