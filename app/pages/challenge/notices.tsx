/** Says when the board is not the current revision or the player's own attempt, and offers the way back. */
import { defineMessages } from "../../i18n/messages.ts";
import { useMessages } from "../../i18n/store.ts";
import type { NamedChallenge } from "../../shared/challenge/file.ts";
import { Button } from "../../shared/ui/button.tsx";
import { saveFile } from "../../shared/ui/save-file.ts";
import { isEqual } from "../../../engine/index.ts";
import { siteUrl } from "../../shared/url/site.ts";
import shared from "./challenge.module.css";
import { Verdict } from "./claims.tsx";
import { CHALLENGE_MESSAGES } from "./messages.ts";
import css from "./notices.module.css";
import { reveal } from "./parts.tsx";
import { isOutdated } from "./revision.ts";
import type { Board } from "./use-board.ts";

const MESSAGES = defineMessages({
  en: {
    outdated: "This is an earlier revision of the challenge, for which the link was made.",
    current: "Open the current revision",
    other: "Continue an earlier attempt",
    watching:
      "This is the course’s solution. It does not count, even if you change it. Choose “Start again” to solve the challenge yourself.",
  },
  zh: {
    outdated: "这是该挑战的旧版本，链接是在这个版本上生成的。",
    current: "打开当前版本",
    other: "继续之前的尝试",
    watching: "这是课程的参考解法，即使改动它也不计入进度。点“重新开始”，自己来解。",
  },
});

export function Notices({ named, board }: { readonly named: NamedChallenge; readonly board: Board }) {
  const messages = useMessages(MESSAGES);
  const common = useMessages(CHALLENGE_MESSAGES);
  const { origin, opened, attempt, isChanged } = board;
  const mayBeOwn = origin === "player" || origin === "author";
  const showsAttempt = isChanged === true || (mayBeOwn && isEqual(opened.answer, attempt));
  return (
    <>
      {typeof named.source === "string" && isOutdated(named) && (
        <p className={`${shared["verdict"]} ${css["panel"]}`}>
          {messages.outdated} <a href={siteUrl(`?challenge=${named.source}`)}>{messages.current}</a>
        </p>
      )}
      {origin === "link" && <Verdict rejection={board.rejection} wording={common.verdicts} />}
      {origin === "course" && (
        <p ref={reveal} className={shared["verdict"]} role="alert">
          {messages.watching}
        </p>
      )}
      {attempt !== undefined && !showsAttempt && (
        <Button onClick={() => board.open("player", attempt)}>{common.ownAttempt}</Button>
      )}
      {board.openOther && <Button onClick={board.openOther}>{messages.other}</Button>}
      {!board.isSaved && (
        <p className={shared["verdict"]} role="alert">
          {common.notSaved}{" "}
          {typeof attempt === "string" && (
            <Button onClick={() => saveFile(new Blob([attempt], { type: "text/plain" }), "lock.ts")}>
              {common.download}
            </Button>
          )}
        </p>
      )}
    </>
  );
}
