/** The controls for setting a challenge as homework. Only the tab that opened its file has them. */
import { useState } from "react";
import { defineMessages } from "../../i18n/messages.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import { type Answer, type NamedChallenge, named as readNamed } from "../../shared/challenge/file.ts";
import type { LinkResult } from "../../shared/link/link.ts";
import { Button } from "../../shared/ui/button.tsx";
import { describeFileProblem } from "../../views/file-problem.ts";
import shared from "./challenge.module.css";
import { Verdict } from "./claims.tsx";
import { download, fileOf } from "./files.ts";
import { MarkingLink } from "./marking-link.tsx";
import css from "./notices.module.css";
import type { Board } from "./use-board.ts";

export const AUTHOR_MESSAGES = defineMessages({
  en: {
    claim: "I wrote this challenge",
    heading: "For the author",
    none: "There is no solution yet. Solve the challenge here to record one.",
    verdicts: {
      checking: "Running your solution…",
      accepted: "Your solution works.",
      rejected: "Your solution fails, as the run on this page shows.",
    },
    run: "Run my solution",
    record: "Record as my solution",
    saveOwn: "Save with my solution",
    saveForClass: "Save for the class",
    handedOut: "Links, embeds and the class’s file include the hints and the lesson, but not your solution.",
    resume: "Continue with the solution saved in this browser",
    notKept: "This browser’s storage is full or blocked. Save your solution before you leave.",
  },
  zh: {
    claim: "我是这个挑战的作者",
    heading: "作者工具",
    none: "还没有解法。在这里解出挑战，就能把它记录下来。",
    verdicts: {
      checking: "正在运行你的解法…",
      accepted: "你的解法有效。",
      rejected: "你的解法无效，详见本页的运行。",
    },
    run: "运行我的解法",
    record: "记录为我的解法",
    saveOwn: "保存（含解法）",
    saveForClass: "保存学生用的文件",
    handedOut: "链接、嵌入代码和学生用的文件都包含提示与总结，但不含你的解法。",
    resume: "继续使用此浏览器保存的解法",
    notKept: "浏览器的存储已满或不可用。离开页面前，请先保存你的解法。",
  },
});

/** The challenge's file, in the tab that opened it. */
export interface OpenFile {
  /** Whether a reload will find the file again. */
  readonly isKept: boolean;
  /** Opens another version of the file, which runs its solution. */
  readonly replace: (named: NamedChallenge) => void;
}

interface Props {
  readonly named: NamedChallenge;
  readonly file: OpenFile;
}

export function AuthorPanel({ named, file, board }: Props & { readonly board: Board }) {
  const messages = useMessages(AUTHOR_MESSAGES);
  const { solution } = named.challenge;
  const hasSolution = solution !== undefined;
  const isOnBoard = board.origin === "author";
  return (
    <section className={`${shared["verdict"]} ${css["panel"]}`} aria-label={messages.heading}>
      <b>{messages.heading}</b>
      {!hasSolution && <p>{messages.none}</p>}
      {isOnBoard && <Verdict rejection={board.rejection} wording={messages.verdicts} />}
      {hasSolution && !file.isKept && <p role="alert">{messages.notKept}</p>}
      <div>
        {hasSolution && (
          <Button onClick={() => download(fileOf(named, solution), "with-solution")}>{messages.saveOwn}</Button>
        )}
        <Button onClick={() => download(fileOf(named), "class")}>{messages.saveForClass}</Button>
        {hasSolution && !isOnBoard && <Button onClick={() => board.open("author", solution)}>{messages.run}</Button>}
      </div>
      <p>{messages.handedOut}</p>
      <MarkingLink named={named} />
    </section>
  );
}

/** An answer can solve a challenge and yet not fit its file, because it is too long or has no moves. */
export function RecordSolution({ named, file, solution }: Props & { readonly solution: Answer }) {
  const messages = useMessages(AUTHOR_MESSAGES);
  const lang = useLang();
  const [recorded, setRecorded] = useState<LinkResult<NamedChallenge>>();
  const record = (): void => {
    const read = readNamed(fileOf(named, solution));
    setRecorded(read);
    if (read.ok) file.replace(read.value);
  };
  return (
    <>
      <Button look="solid" disabled={recorded?.ok === true} onClick={record}>
        {messages.record}
      </Button>
      {recorded?.ok === false && <span role="alert">{describeFileProblem(lang, recorded.problem, "file")}</span>}
    </>
  );
}
