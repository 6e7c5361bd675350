import { useMessages } from "../../i18n/store.ts";
import { Button } from "../../shared/ui/button.tsx";
import { SEARCH_MESSAGES } from "../../views/report/messages.ts";
import css from "./page.module.css";
import type { Pass } from "../../views/report/pass.ts";
import { NoWorker } from "./worker.ts";

interface Props {
  readonly pass: Pass;
  readonly onCancel: () => void;
  readonly onRestart: () => void;
}

/** The state of a search that has not finished. One button is Cancel and then Start again, so it keeps the focus. */
export function Progress({ pass: { status, plan, jobs, error }, onCancel, onRestart }: Props) {
  const messages = useMessages(SEARCH_MESSAGES);
  if (status === "done") return null;
  if (status === "empty") return <p>{messages.nothingToSearch}</p>;
  const isRunning = status === "running";
  const done = jobs.filter(Boolean).length;
  const count = plan === null ? "" : `${Math.floor((100 * done) / plan.jobs.length)}%`;
  const detail = error instanceof Error ? error.message : String(error);
  return (
    <div className={css["progress"]}>
      {isRunning ? (
        <progress aria-label={messages.progressLabel} max={plan?.jobs.length} value={plan ? done : undefined} />
      ) : null}
      {status === "failed" ? (
        <p role="alert">{error instanceof NoWorker ? messages.noWorker : messages.threw(detail)}</p>
      ) : (
        <p>{isRunning ? count : `${messages.cancelled} ${count}`}</p>
      )}
      <Button onClick={isRunning ? onCancel : onRestart}>{isRunning ? messages.cancel : messages.again}</Button>
    </div>
  );
}
