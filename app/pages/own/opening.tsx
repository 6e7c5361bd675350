/** What the page shows while a user's story is being simulated, or when it cannot be opened. */
import { defineMessages } from "../../i18n/messages.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import type { LinkProblem } from "../../shared/problem.ts";
import { FileButton } from "../../shared/ui/file-button.tsx";
import { describeFileProblem } from "../../views/file-problem.ts";
import { servedToken } from "../handoff/served-run.ts";
import { isLink } from "../../shared/link/fragment.ts";
import { siteUrl } from "../../shared/url/site.ts";
import css from "./opening.module.css";

const MESSAGES = defineMessages({
  en: {
    opening: "Simulating the story’s run…",
    failed: "This story cannot be opened",
    gone: "This browser does not keep the run: it may contain passwords, or storage is blocked. Open its file again. Any draft of your captions is kept.",
    notServed:
      "This URL is from an earlier lockstep open. Use the URL that the command printed last, or open the file here.",
    open: "Open a file…",
    home: "Go to Lockstep",
  },
  zh: {
    opening: "正在模拟这个场景的运行…",
    failed: "无法打开这个场景",
    gone: "浏览器没有保存这次运行：它可能包含密码，或者存储被禁用。请重新打开它的文件。字幕草稿仍然保留。",
    notServed: "这个网址来自之前的一次 lockstep open。请使用该命令最近打印的网址，或在这里打开文件。",
    open: "打开文件…",
    home: "前往 Lockstep",
  },
});

export function Opening() {
  return (
    <main className={css["message"]}>
      <p role="status">{useMessages(MESSAGES).opening}</p>
    </main>
  );
}

interface Props {
  /** Null if the run is no longer in the browser's storage. */
  readonly problem: LinkProblem | null;
  readonly onFile: (file: File) => void;
}

export function NotOpened({ problem, onFile }: Props) {
  const [messages, lang] = [useMessages(MESSAGES), useLang()];
  return (
    <main className={css["message"]}>
      <h1>{messages.failed}</h1>
      <p role="alert">
        {problem === null
          ? messages[servedToken() === undefined ? "gone" : "notServed"]
          : describeFileProblem(lang, problem, isLink(location.hash) ? "link" : "file")}
      </p>
      <p>
        <FileButton label={messages.open} onFile={onFile} /> <a href={siteUrl("")}>{messages.home}</a>
      </p>
    </main>
  );
}
