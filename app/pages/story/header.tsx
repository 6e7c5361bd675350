import { type ReactNode, useState } from "react";
import { useMessages } from "../../i18n/store.ts";
import type { SharedRecording } from "../../playback/outgoing.ts";
import { holdMoment } from "../../playback/playback.ts";
import { useReplayPlayback } from "../../playback/replay/use.ts";
import { Header } from "../../views/header/header.tsx";
import { HEADER_MESSAGES } from "../../views/header/messages.ts";
import { useStoryStrings } from "../../views/stage/words/strings.ts";
import { loadStoryLang } from "./language.ts";
import { LESSON_MESSAGES } from "./messages.ts";

export function StoryHeader() {
  const player = useReplayPlayback();
  const [dialog, setDialog] = useState<ReactNode>(null);
  const messages = useMessages(HEADER_MESSAGES);
  const lesson = useMessages(LESSON_MESSAGES);
  const open = async (what: "share" | "embed"): Promise<void> => {
    player.pause();
    holdMoment(player);
    const [{ default: ShareDialog }, { openFile }] = await Promise.all([
      import("../../features/share/share-dialog.tsx"),
      import("../open-file.ts"),
    ]);
    setDialog(
      <ShareDialog
        what={what}
        onAnnotate={annotate}
        onPresent={present}
        onOpenFile={(file) => void openFile(file)}
        onClose={() => setDialog(null)}
      />,
    );
  };
  const fail = (error: unknown): void => player.reportError(error);
  const annotate = (drafted?: SharedRecording): void =>
    void import("../handoff/annotate.ts").then(({ annotateStory }) => annotateStory(player, drafted)).catch(fail);
  const present = (): void =>
    void import("../handoff/present.ts").then(({ presentStory }) => presentStory(player)).catch(fail);
  const menu = (
    <>
      <TakeOver />
      <button type="button" onClick={() => annotate()}>
        {messages.annotate}
      </button>
      <button type="button" onClick={present}>
        {lesson.present}
      </button>
      <button type="button" onClick={() => void open("embed").catch(fail)}>
        {messages.embed}
      </button>
      <button type="button" onClick={() => void open("share").catch(fail)}>
        {lesson.sceneLink}
      </button>
      <hr />
    </>
  );
  return (
    <>
      <Header
        current={player.info().bundle?.own ? undefined : "learn"}
        menu={menu}
        loadLang={loadStoryLang}
        onShare={() => void open("share").catch(fail)}
      />
      {dialog}
    </>
  );
}

export function TakeOver() {
  const player = useReplayPlayback();
  const run = async (): Promise<void> => await (await import("./history.ts")).takeOver(player);
  return (
    <button type="button" onClick={() => void run().catch((error: unknown) => player.reportError(error))}>
      {useStoryStrings().takeOver}
    </button>
  );
}
