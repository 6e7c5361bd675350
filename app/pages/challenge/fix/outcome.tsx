/** The run that shows why a repair fails. */
import { useCallback, useState } from "react";
import { type FailureKind, failureIn, type LabTrialResult } from "../../../../engine/api/fault-search.ts";
import { useLang, useMessages } from "../../../i18n/store.ts";
import { messageOf } from "../../../playback/engine/engine.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { useAsync } from "../../../shared/ui/use-async.ts";
import { goTo } from "../../handoff/source.ts";
import { Counterexample } from "../../failures/counterexample.tsx";
import { runTitle } from "../../../views/report/headline.ts";
import { SEARCH_MESSAGES } from "../../../views/report/messages.ts";
import { RunView } from "../../failures/run-view.tsx";
import { storyOf } from "../../failures/story.ts";
import { repeatTrial } from "../../failures/worker.ts";

export function FailedRun({ example, property }: { readonly example: LabTrialResult; readonly property: FailureKind }) {
  const [messages, lang] = [useMessages(SEARCH_MESSAGES), useLang()];
  const [problem, setProblem] = useState<string>();
  const run = useAsync(
    useCallback(() => repeatTrial(example.trial, failureIn(example, property)), [example, property]),
  );
  if (run === undefined) return null;
  if (run instanceof Error) return <p role="alert">{messages.notOpened(run.message)}</p>;
  const failure = failureIn(run, property);
  const watch = (): void =>
    void goTo("play", storyOf(run, failure, runTitle(run, property, lang) ?? messages.examples.held, lang)).catch(
      (error: unknown) => setProblem(messageOf(error)),
    );
  return (
    <>
      {failure && (
        <Counterexample run={run} property={property}>
          <p>
            <Button onClick={watch}>{messages.watch}</Button>{" "}
            <span role="alert">{problem && messages.notOpened(problem)}</span>
          </p>
        </Counterexample>
      )}
      <RunView run={run} property={property} isChosen={false} />
    </>
  );
}
