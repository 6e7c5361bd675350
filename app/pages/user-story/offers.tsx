/** What the story page offers for a user's own story, which is not part of the course. */
import { hasAuthorsWords } from "../../../engine/api/annotate.ts";
import { defineMessages } from "../../i18n/messages.ts";
import { useMessages } from "../../i18n/store.ts";
import { useReplayPlayback } from "../../playback/replay/use.ts";
import { ApproximateNotice } from "../../views/story/approximate-notice.tsx";
import { presentStory } from "../handoff/present.ts";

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
  return (
    <button
      type="button"
      title={messages.slides}
      onClick={() => void presentStory(player).catch((error: unknown) => player.reportError(error))}
    >
      {messages.present}
    </button>
  );
}

export function Byline() {
  const { authored } = useMessages(MESSAGES);
  const { own, isSelfHosted } = useReplayPlayback().info().bundle ?? {};
  return (
    <>
      {!isSelfHosted && hasAuthorsWords(own?.story) ? authored : null} <ApproximateNotice />
    </>
  );
}
