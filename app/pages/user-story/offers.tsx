/** What the story page offers for a user's own story, which is not part of the course. */
import { defineMessages } from "../../i18n/messages.ts";
import { useMessages } from "../../i18n/store.ts";
import { sharedRecording } from "../../playback/link.ts";
import { useReplayPlayback } from "../../playback/replay/use.ts";
import { ApproximateNotice } from "../../views/story/approximate-notice.tsx";
import { goTo } from "../handoff/source.ts";

const MESSAGES = defineMessages({
  en: {
    present: "Present",
    slides: "One slide per scene",
    authored: "These captions came with the run. The stage shows what the simulation did.",
  },
  zh: {
    present: "演示",
    slides: "每一步一张幻灯片",
    authored: "这些文字随这次运行一同提供，画面显示的是模拟的实际结果。",
  },
});

export function PresentOffer() {
  const [messages, player] = [useMessages(MESSAGES), useReplayPlayback()];
  const present = async (): Promise<void> => await goTo("present", await sharedRecording(player, { asStory: true }));
  return (
    <button
      type="button"
      title={messages.slides}
      onClick={() => void present().catch((error: unknown) => player.reportError(error))}
    >
      {messages.present}
    </button>
  );
}

export function Byline() {
  const [{ authored }, { title, captions = [] } = {}] = [
    useMessages(MESSAGES),
    useReplayPlayback().info().bundle?.own?.story,
  ];
  return (
    <>
      {title || captions.length > 0 ? authored : null} <ApproximateNotice />
    </>
  );
}
