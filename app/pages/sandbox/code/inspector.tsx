/** Below the editor: a line of status, the clients' variables, and their Step buttons. */
import { type ReactNode, useEffect } from "react";
import { type LabClientView } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { usePlayer } from "../../../playback/live/use.ts";
import { LINE_MESSAGES } from "../../../views/live/debugger/line-messages.ts";
import { DEBUGGER_MESSAGES } from "../../../views/live/debugger/messages.ts";
import { sentenceOf } from "../../../views/live/debugger/report.ts";
import { followRun, restart, stepBack } from "../../../views/live/debugger/session.ts";
import { useSession } from "../../../views/live/debugger/session-state.ts";
import { pageOf, StepButtons } from "../../../views/live/debugger/step-buttons.tsx";
import { useSourceText } from "../../../views/live/debugger/use-clients.ts";
import { Variables } from "../../../views/live/debugger/variables.tsx";
import css from "./code.module.css";

interface Props {
  readonly clients: readonly LabClientView[];
  readonly selected: LabClientView;
  /** It comes before the sentence about the last step, and `hint` after it. */
  readonly problem: ReactNode;
  readonly hint: string;
}

export function Inspector({ clients, selected, problem, hint }: Props) {
  const [words, phrases] = [useMessages(DEBUGGER_MESSAGES), useMessages(LINE_MESSAGES)];
  const player = usePlayer();
  useEffect(() => followRun(player), [player]);
  const report = useSession((session) => session.report);
  const source = useSourceText();
  const page = pageOf(clients, selected);
  return (
    <section className={css["inspector"]} aria-label={words.debugger} data-panel="code" tabIndex={-1}>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a long hint scrolls */}
      <output data-problem={problem ? "" : undefined} tabIndex={0}>
        {problem || (report === null ? hint : sentenceOf(report, words, phrases, source))}
      </output>
      <Variables clients={page.clients} selected={selected} />
      <footer>
        <div>
          <button type="button" className={css["link"]} onClick={() => void restart(player)}>
            {words.restart}
          </button>
          <button type="button" className={css["link"]} onClick={() => void stepBack(player, selected.id)}>
            {words.stepBack}
          </button>
        </div>
        <StepButtons {...page} selected={selected} />
      </footer>
    </section>
  );
}
