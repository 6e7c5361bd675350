/** Says why a file was not opened, in a dialog above whichever page is open. */
import type { Root } from "react-dom/client";
import { defineMessages } from "../i18n/messages.ts";
import { currentLang } from "../i18n/store.ts";
import type { LinkProblem } from "../shared/problem.ts";
import { Dialog } from "../shared/ui/dialog.tsx";
import { FileButton } from "../shared/ui/file-button.tsx";
import { renderRoot } from "../views/boundary/error-boundary.tsx";
import { describeFileProblem } from "../views/file-problem.ts";

const MESSAGES = defineMessages({
  en: { heading: "The file was not opened", another: "Open another file…", close: "Close" },
  zh: { heading: "文件未能打开", another: "打开另一个文件…", close: "关闭" },
});

let shown: Root | undefined;

function close(): void {
  shown?.unmount();
  shown = undefined;
}

export function showWrongFile(problem: LinkProblem, onFile: (file: File) => void): void {
  const messages = MESSAGES[currentLang()];
  const retry = (file: File): void => {
    close();
    onFile(file);
  };
  close();
  shown = renderRoot(
    document.createElement("div"),
    <Dialog title={messages.heading} close={messages.close} onClose={close}>
      <p role="alert">{describeFileProblem(currentLang(), problem)}</p>
      <div>
        <FileButton label={messages.another} onFile={retry} />
      </div>
    </Dialog>,
  );
}
