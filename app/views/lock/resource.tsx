/** The file or counter that the lock protects, its fencing, and the invariant about its writes. */
import { type ReactNode, use } from "react";
import { clientName, type LabView, type ProcessId, type ResourceView } from "../../../engine/index.ts";
import { FENCINGS, fencingOf, type LabConfig } from "../../../engine/lab-stories.ts";
import { useMessages } from "../../i18n/store.ts";
import { useText } from "../../i18n/use-text.ts";
import { usePlayer } from "../../playback/live/use.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Select } from "../../shared/ui/select.tsx";
import { HasDrawers, ShowPanel } from "../../shared/ui/show-panel.ts";
import { fileAfter } from "../stage/lock/model.ts";
import { SharedFile } from "../stage/lock/shared-file.tsx";
import { STORY_MESSAGES } from "../story/messages.ts";
import { LOCK_MESSAGES } from "./messages.ts";
import css from "./stage.module.css";
import { fenceBefore, pauseBeforeWrite, resumeAfterRead, type StaleWriteStep, staleWriteStep } from "./stale-write.ts";

export function Resource({ resource }: { readonly resource: ResourceView }) {
  const [messages, story, text] = [useMessages(LOCK_MESSAGES), useMessages(STORY_MESSAGES), useText()];
  const player = usePlayer();
  const { id, fenced, greatest, writes, counter } = resource;
  const fence = (fencing: string) =>
    void player.dispatch({ type: "fence", process: id, on: fencing !== "off", reads: fencing === "reads" });
  return (
    <SharedFile
      {...fileAfter(writes)}
      isFenced={fenced}
      minToken={greatest}
      strings={{
        ...story,
        ...(counter && story.counter),
        file: (counter ? messages.counter : messages).file,
        checksNumbers: "",
      }}
      className={css["resource"]}
    >
      {counter ? (
        <Select
          bare
          label={messages.fencing}
          value={fencingOf(resource)}
          options={FENCINGS.map((value) => ({ value, text: text(`lab.fence.${value}`) }))}
          onChange={fence}
        />
      ) : (
        <button
          type="button"
          role="switch"
          aria-checked={fenced}
          aria-label={messages.fencing}
          title={text("lab.fence.what")}
          onClick={() => void player.dispatch({ type: "fence", process: id, on: !fenced })}
        >
          <span data-long>{messages.fencing}</span>
          <span data-short>{messages.shortFencing}</span> <b>{fenced ? messages.on : messages.off}</b>
        </button>
      )}
    </SharedFile>
  );
}

interface InvariantProps {
  readonly lab: LabView;
  readonly config: LabConfig;
  readonly resource: ResourceView;
  readonly children: ReactNode;
}

export function Invariant({ lab, config, resource, children }: InvariantProps) {
  const all = useMessages(LOCK_MESSAGES);
  const messages = resource.counter ? all.counter : all;
  const show = use(ShowPanel);
  const hasDrawers = use(HasDrawers);
  const canPause = config.params.writes.length > 0 && (lab.queue[0]?.expiresAt ?? null) !== null;
  const step = staleWriteStep(lab, canPause);
  const { lostUpdates } = resource;
  const verdict = lostUpdates > 0 ? messages.violated(lostUpdates) : messages.holds;
  return (
    <div className={css["footer"]}>
      {children}
      {step && <Suggestion step={step} resource={resource} />}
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
    </div>
  );
}

function Suggestion({ step, resource }: { readonly step: StaleWriteStep; readonly resource: ResourceView }) {
  const messages = useMessages(LOCK_MESSAGES);
  const player = usePlayer();
  const name = clientName("write" in step ? step.write.client : step.client);
  const offer = (label: string, act: () => Promise<unknown>, why: string) => (
    <>
      <Button onClick={() => void act()}>{label}</Button>
      <p>{why}</p>
    </>
  );
  const resume = async (client: ProcessId): Promise<void> => {
    await player.dispatch({ type: "resume", process: client });
    player.play();
  };
  switch (step.is) {
    case "pause":
      return offer(messages.pauseBeforeWrite(name), () => pauseBeforeWrite(player, step.client), messages.causesStale);
    case "wait":
      return <p>{messages.waitForOther(name)}</p>;
    case "resume":
      return offer(messages.resume(name), () => resume(step.client), messages.resumeNow(name, clientName(step.other)));
    case "refused":
      return <p>{messages.refused(name, step.write.token ?? "", step.write.greatest ?? "")}</p>;
    case "outdated":
      return <p>{messages.counter.outdated(name, clientName(step.other))}</p>;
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
      if (step.write.token === null) return <p>{resource.counter ? why : messages.noToken(name)}</p>;
      if (resource.fenced) return <p>{why}</p>;
      return offer(messages.addFencing, () => fenceBefore(player, resource, step.write), why);
    }
  }
}
