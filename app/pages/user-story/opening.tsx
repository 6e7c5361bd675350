/** What the page shows while a user's story is being simulated, or when it was cancelled or cannot be opened. */
import { type StoreApi, useStore } from "zustand";
import { replaysExactly } from "../../../engine/index.ts";
import { defineMessages } from "../../i18n/messages.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import type { LinkProblem } from "../../shared/problem.ts";
import type { SharedRun } from "../../shared/link/link.ts";
import { Button } from "../../shared/ui/button.tsx";
import { FileButton } from "../../shared/ui/file-button.tsx";
import { describeFileProblem } from "../../views/file-problem.ts";
import { servedToken } from "../handoff/served-run.ts";
import { goToSandbox } from "../handoff/source.ts";
import { isLink } from "../../shared/link/fragment.ts";
import { siteUrl } from "../../shared/url/site.ts";
import css from "./opening.module.css";

const MESSAGES = defineMessages({
  en: {
    opening: "Simulating the story’s run…",
    progress: (loaded: string, of: string) => `${loaded} s of ${of} s`,
    cancel: "Cancel",
    cancelled: "Opening was cancelled",
    simulated: (progress: string) =>
      `The simulation stopped at ${progress}. A story needs its whole run, but the sandbox can play a run while it loads.`,
    retry: "Try again",
    sandbox: "Open in the sandbox",
    failed: "This story cannot be opened",
    gone: "This browser has not kept the run: its storage is blocked, or the run’s secrets could not be masked. Open its file again. Any draft of your captions is kept.",
    notServed:
      "This URL is from an earlier lockstep open. Use the URL that the command printed last, or open the file here.",
    open: "Open a file…",
    home: "Go to Lockstep",
  },
  zh: {
    opening: "正在模拟这个场景的运行…",
    progress: (loaded, of) => `${loaded} 秒（共 ${of} 秒）`,
    cancel: "取消",
    cancelled: "已取消打开",
    simulated: (progress) => `模拟停在 ${progress}。场景需要完整的运行，而沙盒可以边加载边播放。`,
    retry: "重试",
    sandbox: "在沙盒中打开",
    failed: "无法打开这个场景",
    gone: "浏览器没有保存这次运行：存储被禁用，或者其中的机密内容无法遮盖。请重新打开它的文件。字幕草稿仍然保留。",
    notServed: "这个网址来自之前的一次 lockstep open。请使用该命令最近打印的网址，或在这里打开文件。",
    open: "打开文件…",
    home: "前往 Lockstep",
  },
});

/** In seconds of story time. `of` is null until the link or file has been read. */
export interface Progress {
  readonly loaded: number;
  readonly of: number | null;
}

function useProgressText({ loaded, of }: Progress): string {
  const format = new Intl.NumberFormat(useLang(), { maximumFractionDigits: 1 });
  return useMessages(MESSAGES).progress(format.format(loaded), format.format(of ?? 0));
}

interface OpeningProps {
  readonly progress: StoreApi<Progress>;
  readonly onCancel: () => void;
}

export function Opening({ progress, onCancel }: OpeningProps) {
  const messages = useMessages(MESSAGES);
  const { loaded, of } = useStore(progress);
  const text = useProgressText({ loaded, of });
  return (
    <main className={css["message"]}>
      <p role="status">{messages.opening}</p>
      <div className={css["progress"]}>
        <progress aria-label={messages.opening} max={of ?? undefined} value={of === null ? undefined : loaded} />
        <span>{of === null ? null : text}</span>
        <Button onClick={onCancel}>{messages.cancel}</Button>
      </div>
    </main>
  );
}

interface CancelledProps extends Pick<Props, "onFile"> {
  readonly run: SharedRun;
  readonly progress: Progress;
  readonly onRetry: () => void;
}

export function Cancelled({ run, progress, onRetry, onFile }: CancelledProps) {
  const messages = useMessages(MESSAGES);
  return (
    <main className={css["message"]}>
      <h1>{messages.cancelled}</h1>
      <p role="alert">{messages.simulated(useProgressText(progress))}</p>
      <div className={css["actions"]}>
        {replaysExactly(run.version) ? (
          <Button look="solid" onClick={() => void goToSandbox(run)}>
            {messages.sandbox}
          </Button>
        ) : null}
        <Button onClick={onRetry}>{messages.retry}</Button>
        <FileButton label={messages.open} onFile={onFile} />
        <a href={siteUrl("")}>{messages.home}</a>
      </div>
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
