/** Keeps a reader's actions beyond their tab. A story always opens without them, and then offers to continue. */
import { defineMessages } from "../../i18n/messages.ts";
import { useMessages } from "../../i18n/store.ts";
import type { ReplayPlayback } from "../../playback/replay/controls.ts";
import { KeptWork } from "../../shared/kept-work.ts";
import { useKeptNotice } from "./kept-notice.ts";
import { parsePlace, type Place } from "./stored-place.ts";

const MESSAGES = defineMessages({
  en: {
    earlier: "Your actions from an earlier visit are saved.",
    resume: "Continue with them",
    discard: "Discard them",
    notSaved:
      "Your actions are not saved, because this browser’s storage is full or blocked. To keep them, save the run as a file from Share.",
  },
  zh: {
    earlier: "你上次的操作已保存。",
    resume: "从那里继续",
    discard: "丢弃",
    notSaved: "你的操作没有保存，因为浏览器的存储已满或不可用。如需保留，请在“分享”里把运行保存为文件。",
  },
});

/**
 * @param shown the place that the history entry has restored, if any
 * @returns a function that saves the reader's place
 */
export function keepActions(
  player: ReplayPlayback,
  key: string,
  shown: unknown,
  goTo: (place: Place) => Promise<void>,
): (place: unknown) => void {
  const kept = new KeptWork(key, parsePlace);
  kept.show(parsePlace(shown));
  /** The actions of an even earlier visit are then offered. */
  const discard = (place: Place): void => {
    kept.show(place);
    save(undefined);
  };
  const resume = async (place: Place): Promise<void> => {
    await goTo(place);
    // The place has been saved anew on the way, so the version that it came from is now a duplicate.
    const now = last;
    if (now === undefined) return;
    kept.show(place);
    kept.save(now);
  };
  let last: Place | undefined;
  const save = (stored: unknown): void => {
    const place = parsePlace(stored);
    last = place?.actions.length ? place : undefined;
    const isSaved = kept.save(last);
    const earlier = last === undefined ? kept.other() : undefined;
    const offer = earlier && (
      <Offer
        onResume={() => void resume(earlier).catch((error: unknown) => player.reportError(error))}
        onDiscard={() => discard(earlier)}
      />
    );
    useKeptNotice.setState({ notice: isSaved ? offer : <NotSaved /> });
  };
  return save;
}

function Offer({ onResume, onDiscard }: { readonly onResume: () => void; readonly onDiscard: () => void }) {
  const messages = useMessages(MESSAGES);
  return (
    <p>
      {messages.earlier}{" "}
      <button type="button" onClick={onResume}>
        {messages.resume}
      </button>{" "}
      <button type="button" onClick={onDiscard}>
        {messages.discard}
      </button>
    </p>
  );
}

function NotSaved() {
  return <p>{useMessages(MESSAGES).notSaved}</p>;
}
