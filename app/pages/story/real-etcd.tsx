/** What leads from a lesson on running etcd to the reader's own cluster: the signs to look for, and the ready incident. */
import { type ReactNode, useState } from "react";
import { shownQuestion } from "../../playback/replay/predictions.ts";
import { useReplayPlayback, useReplayState } from "../../playback/replay/use.ts";
import { Dialog } from "../../shared/ui/dialog.tsx";
import { siteUrl } from "../../shared/url/site.ts";
import { useStoryStrings } from "../../views/stage/words/strings.ts";
import { SIGN_MESSAGES } from "../signs/messages.ts";
import { SignList } from "../signs/sign-list.tsx";
import { isLessonId, LESSONS } from "../signs/signs.ts";
import css from "./real-etcd.module.css";

export default function RealEtcd(): ReactNode {
  const { lang } = useStoryStrings();
  const player = useReplayPlayback();
  const isUnanswered = useReplayState(
    (state) => player.openQuestion() !== undefined || shownQuestion(state) !== undefined,
  );
  const [isOpen, setOpen] = useState(false);
  const { id } = player.story;
  if (!isLessonId(id)) return null;
  const messages = SIGN_MESSAGES[lang];
  const list = <SignList lesson={id} translate={(textIn) => textIn(lang)} />;
  return (
    <span className={css["links"]}>
      <a href={siteUrl(`?sandbox=etcd&stack&incident=${LESSONS[id].incident}`)}>{messages.tryIt}</a>
      <button type="button" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {messages.title}
      </button>
      {isOpen && (
        <Dialog title={messages.title} close={messages.close} wide onClose={() => setOpen(false)}>
          <div className={css["signs"]}>
            {isUnanswered ? (
              <details>
                <summary>{messages.spoiler}</summary>
                {list}
              </details>
            ) : (
              list
            )}
          </div>
        </Dialog>
      )}
    </span>
  );
}
