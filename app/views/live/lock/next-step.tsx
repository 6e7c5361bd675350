/** The stage's last row: the next thing worth trying, and the state of the invariant. Its height never changes. */
import { type ReactNode, use } from "react";
import { type LabView, type ResourceView, updatesLost } from "../../../../engine/index.ts";
import type { LabConfig } from "../../../../engine/api/lock-labs.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import { usePlayer } from "../../../playback/live/use.ts";
import { verdictOf } from "../../../shared/view/lock-facts.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { HasDrawers, ShowPanel } from "../../../shared/ui/show-panel.ts";
import { LOCK_MESSAGES } from "../../stage/lock/messages.ts";
import { useAfterStart } from "../after-start.tsx";
import css from "./stage.module.css";
import { guidedOffer } from "./guided-offer.ts";
import { staleWriteStep } from "./stale-write.ts";

const loadClosing = () => import("./closing-offer.ts");

export interface Offers {
  /** The page's own button, which starts the row. It is told whether the row has no other. */
  readonly action?: (isOnlyOffer: boolean) => ReactNode;
  /** False if the page has its primary button elsewhere. */
  readonly isPrimary?: boolean;
}

interface Props extends Offers {
  readonly lab: LabView;
  readonly config: LabConfig;
  readonly resource: ResourceView | null;
}

export function NextStep({ lab, config, resource, action, isPrimary = true }: Props) {
  const [language, messages, player] = [useLanguage(), useMessages(LOCK_MESSAGES), usePlayer()];
  const canPause = config.params.writes.length > 0 && (lab.queue[0]?.expiresAt ?? null) !== null;
  const step = resource && staleWriteStep(lab, canPause);
  const guided = step && resource ? guidedOffer(step, resource, messages, player) : {};
  const isOver = guided.label === undefined && verdictOf(lab).is === "over";
  const closing = useAfterStart(loadClosing, isOver);
  const last = isOver && closing ? closing.closingOffer(lab, config, language, player) : {};
  const { label, act, why } = { ...guided, ...last, why: last.why ?? guided.why };
  return (
    <div className={css["footer"]}>
      {action?.(label === undefined)}
      {label === undefined ? null : (
        <Button {...(isPrimary && { look: "solid" })} onClick={() => void act?.()}>
          {label}
        </Button>
      )}
      <p title={why}>{why}</p>
      {resource && <Invariant resource={resource} />}
    </div>
  );
}

function Invariant({ resource }: { readonly resource: ResourceView }) {
  const { counter, writes } = resource;
  const lostUpdates = updatesLost(resource);
  const all = useMessages(LOCK_MESSAGES);
  const messages = counter ? all.counter : all;
  const show = use(ShowPanel);
  const hasDrawers = use(HasDrawers);
  const miscounted = writes.some(({ miscount }) => miscount) ? all.counter.miscounted : undefined;
  const verdict = lostUpdates > 0 ? messages.violated(lostUpdates) : (miscounted ?? messages.holds);
  const count = messages.staleWrites(lostUpdates);
  return (
    <button
      type="button"
      className={css["invariant"]}
      data-violated={lostUpdates > 0 || miscounted ? "" : undefined}
      aria-label={`${verdict}, ${count}`}
      disabled={!hasDrawers}
      onClick={() => show("history")}
    >
      <span data-long>{verdict}</span>
      <span data-short>{count}</span>
    </button>
  );
}
