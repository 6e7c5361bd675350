/** The Requests panel. It times one request through the API, the log, the disks and the other members. */
import { memo, useState } from "react";
import { type RequestStep, type RequestView, SECOND } from "../../../../../engine/index.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { useLanguage } from "../../../../i18n/use-text.ts";
import { usePauseAt, useView } from "../../../../playback/live/use.ts";
import { STATUS_MESSAGES } from "../../../picture/headline/status-messages.ts";
import { ProcessName } from "../../process-name.tsx";
import { ETCD_MESSAGES } from "./messages.ts";
import { TryCommands } from "./try-commands.tsx";
import css from "./etcd.module.css";

export default function RequestsPanel() {
  const messages = useMessages(ETCD_MESSAGES);
  const requests = useView((view) => view.etcd?.requests ?? null);
  const [chosen, setChosen] = useState<string | null>(null);
  if (requests === null) return null;
  const listed = [...requests.values()].toReversed();
  // Default to the newest finished request.
  const shown =
    (chosen === null ? undefined : requests.get(chosen)) ??
    listed.find(({ outcome }) => outcome !== "pending") ??
    listed[0];
  return (
    <div className={css["pad"]}>
      {shown === undefined ? <EmptyState /> : <RequestPath request={shown} />}
      <ol className={css["requests"]} aria-label={messages.requestsList}>
        {listed.map((request) => (
          <RequestRow key={request.id} request={request} shown={request === shown} onChoose={setChosen} />
        ))}
      </ol>
    </div>
  );
}

function EmptyState() {
  const messages = useMessages(ETCD_MESSAGES);
  return (
    <>
      <p className={css["quiet"]}>{messages.requestsNone}</p>
      <TryCommands commands={["put greeting hello", "get greeting"]} />
    </>
  );
}

/** Lists a request's steps, spaced roughly in proportion to their times. */
function RequestPath({ request }: { readonly request: RequestView }) {
  const { millis } = useLanguage();
  const messages = useMessages(ETCD_MESSAGES);
  const { steps, sentAt, client, member, label, method, entry, outcome, error, revision } = request;
  // Members may still be applying a request long after its response.
  const response = steps.find(({ stage }) => stage === "answered" || stage === "refused");
  return (
    <section aria-label={messages.requestsJourney}>
      <p className={css["headline"]}>
        <b>
          <code>{label}</code>
        </b>
        <span data-outcome={outcome}>
          <Outcome request={request} />
        </span>
      </p>
      <p className={css["line"]}>
        {method} · <ProcessName id={client} /> → <ProcessName id={member} form="title" />
        {entry === null ? null : ` · ${messages.requestsEntry(entry.term, entry.index)}`}
        {revision === null ? null : ` · ${messages.requestsRevision(revision)}`}
        {response === undefined ? null : ` · ${millis(response.at - sentAt)}`}
      </p>
      {error === null ? null : <p className={css["danger"]}>{error}</p>}
      <ol className={css["steps"]}>
        {steps.map((step, i) => (
          <Step
            key={step.event + step.stage + step.process}
            step={step}
            since={i === 0 ? sentAt : (steps[i - 1] as RequestStep).at}
            start={sentAt}
          />
        ))}
      </ol>
    </section>
  );
}

function Outcome({ request: { otherwise, outcome, isCancelled } }: { readonly request: RequestView }) {
  const { text } = useLanguage();
  const messages = useMessages(ETCD_MESSAGES);
  if (outcome === "pending" && isCancelled) return messages.givenUp;
  return otherwise ? messages.elseBranch : text(`requests.outcome.${outcome}`);
}

function Step({ step, since, start }: { readonly step: RequestStep; readonly since: number; readonly start: number }) {
  const { text, millis, seconds } = useLanguage();
  const messages = useMessages(STATUS_MESSAGES);
  const pauseAt = usePauseAt();
  const { stage, at, process } = step;
  const gap = Math.min(4, Math.max(1, Math.log2(1 + (at - since) / 1_000)));
  return (
    <li data-stage={stage} style={{ "--gap": gap }}>
      <button type="button" aria-label={messages.goTo(seconds(at))} onClick={() => pauseAt(at)}>
        +{millis(at - start)}
      </button>
      <span>
        <b>
          <ProcessName id={process} form="title" />
        </b>{" "}
        {text(`requests.stage.${stage}`)}
      </span>
    </li>
  );
}

interface RequestRowProps {
  readonly request: RequestView;
  readonly shown: boolean;
  readonly onChoose: (id: string) => void;
}

const RequestRow = memo(function RequestRow({ request, shown, onChoose }: RequestRowProps) {
  const { number } = useLanguage();
  const { id, client, label, outcome, sentAt } = request;
  return (
    <li>
      <button type="button" aria-pressed={shown} onClick={() => onChoose(id)}>
        <span>{number(sentAt / SECOND, 2)}</span>
        <b>
          <ProcessName id={client} />
        </b>
        <code title={label}>{label}</code>
        <small data-outcome={outcome}>
          <Outcome request={request} />
        </small>
      </button>
    </li>
  );
});
