/** The stage's last row: the next thing worth trying, and the state of the invariant. Its height never changes. */
import { type ReactNode, use } from "react";
import { type LabView, lockNamed, type ResourceView } from "../../../../engine/index.ts";
import { LAB_CASES, type LabConfig } from "../../../../engine/lock-labs.ts";
import { useMessages } from "../../../i18n/store.ts";
import type { Language } from "../../../i18n/language.ts";
import { useLanguage } from "../../../i18n/use-text.ts";
import type { LivePlayback } from "../../../playback/live/controls.ts";
import { usePlayer } from "../../../playback/live/use.ts";
import { verdictOf } from "../../../shared/view/lock-facts.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { HasDrawers, ShowPanel } from "../../../shared/ui/show-panel.ts";
import { LOCK_MESSAGES } from "../../stage/lock/messages.ts";
import css from "./stage.module.css";
import { guidedOffer, type Offer } from "./guided-offer.ts";
import { staleWriteStep } from "./stale-write.ts";

/** A story in which two holders both write to the resource, and the same story with fencing. */
const LOST_UPDATE_STORY = "pause-open-write";
const FENCE_STORY = "pause-fenced-write";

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
  const last = isOver ? closingOffer(lab, config, language, player) : {};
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

function Invariant({ resource: { counter, lostUpdates } }: { readonly resource: ResourceView }) {
  const all = useMessages(LOCK_MESSAGES);
  const messages = counter ? all.counter : all;
  const show = use(ShowPanel);
  const hasDrawers = use(HasDrawers);
  const verdict = lostUpdates > 0 ? messages.violated(lostUpdates) : messages.holds;
  return (
    <button
      type="button"
      className={css["invariant"]}
      data-violated={lostUpdates > 0 ? "" : undefined}
      aria-label={verdict}
      disabled={!hasDrawers}
      onClick={() => show("history")}
    >
      <span data-long>{verdict}</span>
      <span data-short>{messages.staleWrites(lostUpdates)}</span>
    </button>
  );
}

/** At the end of a run, the case that follows from it: the failure that it lacked, or the fix for the one that it had. */
function closingOffer(lab: LabView, config: LabConfig, { lang }: Language, player: LivePlayback): Offer {
  const messages = LOCK_MESSAGES[lang];
  const overlap = lab.overlaps.at(-1);
  const open = (story: string) => () => player.openStory(story);
  if (overlap === undefined) return { label: messages.nextFailure, act: open(LOST_UPDATE_STORY) };
  if (lab.resource?.fenced === true) return {};
  const fix = fixFor(config, overlap.why);
  return fix === undefined
    ? { label: messages.nextOther, act: open(FENCE_STORY), why: messages.nextNoToken }
    : { label: messages.nextFence, act: open(fix) };
}

/** A case of the same lock in which the file is protected. Undefined if the lock has none. */
export function fixFor({ system }: LabConfig, cause = ""): string | undefined {
  // A fenced file is not enough, because some locks have no token to give it.
  const isSaved = ({ lab, expect }: (typeof LAB_CASES)[number]): boolean =>
    lab.system === system &&
    lab.fenced &&
    expect.some(({ type }) => type === "overlap") &&
    expect.some((one) => one.type === "lost-updates" && one.count === 0);
  return lockNamed(system).fixedBy?.[cause] ?? LAB_CASES.find(isSaved)?.id;
}
