/** The stage's last row: the next thing worth trying, and the state of the invariant. Its height never changes. */
import { type ReactNode, use } from "react";
import { clientName, type LabView, lockNamed, type ProcessId, type ResourceView } from "../../../engine/index.ts";
import { LAB_CASES, type LabConfig } from "../../../engine/lock-labs.ts";
import { useMessages } from "../../i18n/store.ts";
import type { Language } from "../../i18n/language.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import type { LivePlayback } from "../../playback/live/controls.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { verdictOf } from "../../shared/view/lock-facts.ts";
import { Button } from "../../shared/ui/button.tsx";
import { HasDrawers, ShowPanel } from "../../shared/ui/show-panel.ts";
import { LOCK_MESSAGES, type LockMessages } from "../stage/lock/messages.ts";
import css from "./stage.module.css";
import { fenceBefore, pauseBeforeWrite, resumeAfterRead, type StaleWriteStep, staleWriteStep } from "./stale-write.ts";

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

interface Offer {
  readonly label?: string;
  readonly act?: () => Promise<unknown>;
  readonly why?: string | undefined;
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

function guidedOffer(
  step: StaleWriteStep,
  resource: ResourceView,
  messages: LockMessages,
  player: LivePlayback,
): Offer {
  const name = clientName("write" in step ? step.write.client : step.client);
  const offer = (label: string, act: () => Promise<unknown>, why: string): Offer => ({ label, act, why });
  const resume = async (client: ProcessId): Promise<void> => {
    await player.dispatch({ type: "resume", process: client });
    player.play();
  };
  switch (step.is) {
    case "pause":
      return offer(messages.pauseBeforeWrite(name), () => pauseBeforeWrite(player, step.client), messages.causesStale);
    case "wait":
      return { why: messages.waitForOther(name) };
    case "resume":
      return offer(messages.resume(name), () => resume(step.client), messages.resumeNow(name, clientName(step.other)));
    case "refused":
      return { why: messages.refused(name, step.write.token ?? "", step.write.greatest ?? "") };
    case "outdated":
      return { why: messages.counter.outdated(name, clientName(step.other)) };
    case "gap":
      return offer(
        messages.counter.tryEarlier(name),
        () => resumeAfterRead(player, resource, step.read, step.write.client, "writes"),
        messages.counter.whyEarlier(name, clientName(step.read.client)),
      );
    case "unseen":
      return offer(
        messages.counter.fenceReads,
        () => resumeAfterRead(player, resource, step.read, step.client, "reads"),
        messages.counter.unseen(name),
      );
    case "stale": {
      const why = (resource.counter ? messages.counter : messages).overwrote(name);
      if (step.write.token === null) return { why: resource.counter ? why : messages.noToken(name) };
      if (resource.fenced) return { why: why };
      return offer(messages.addFencing, () => fenceBefore(player, resource, step.write), why);
    }
  }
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
