/** Above the editor: where the text comes from, and what it runs on. */
import { useState } from "react";
import { decodeText, SOURCE_MAX } from "../../../../engine/index.ts";
import {
  joinSource,
  isOtherRuntime,
  type LabSource,
  markedRedlock,
  packagesIn,
  REDLOCK_VERSIONS,
  splitSource,
  usesSentinel,
  versionsIn,
  withRedlock,
} from "../../../../engine/api/lock-labs.ts";
import { useLang, useMessages } from "../../../i18n/store.ts";
import { isGarbledCode } from "../../../shared/garbled-code.ts";
import { bytesOf } from "../../../shared/link/bytes-of.ts";
import { FileButton } from "../../../shared/ui/file-button.tsx";
import { Button } from "../../../shared/ui/button.tsx";
import { saveFile } from "../../../shared/ui/save-file.ts";
import { Select } from "../../../shared/ui/select.tsx";
import { describeFileProblem } from "../../../views/file-problem.ts";
import { SEARCH_MESSAGES } from "../../../views/report/messages.ts";
import css from "./code.module.css";
import { DraftMenu } from "./draft-menu.tsx";
import { drafts } from "./drafts.ts";
import { CODE_MESSAGES } from "./messages.ts";
import { isLinked, type Program } from "./use-program.ts";

interface Props {
  readonly program: Program;
  /** That of the run on screen, and the same text as this page measures it. */
  readonly source: LabSource;
  readonly current: LabSource | undefined;
  readonly onBack: () => void;
}

export function Toolbar({ program, source, current, onBack }: Props) {
  const [messages, { back }] = [useMessages(CODE_MESSAGES), useMessages(SEARCH_MESSAGES)];
  const lang = useLang();
  const [refused, setRefused] = useState<{ readonly reason: string; readonly text: string } | null>(null);
  const { text, edit } = program;
  const save = (): void => saveFile(new Blob([text], { type: "text/plain" }), "lock.ts");
  const open = async (file: File): Promise<void> => {
    const refuse = (reason: string): void => setRefused({ reason, text });
    if (file.size > 4 * SOURCE_MAX) return refuse(messages.notText(file.name, SOURCE_MAX));
    const decoded = decodeText(await bytesOf(file));
    if (isGarbledCode(decoded)) return refuse(describeFileProblem(lang, { why: "damaged", isNotUnicode: true }));
    const read = decoded.text.replaceAll(/\r\n?/g, "\n");
    if (read.length > SOURCE_MAX) refuse(messages.notText(file.name, SOURCE_MAX));
    else edit(read, true);
  };
  const chooseRedlock = (version: string): void => {
    // In the driver, the marker would count as the user's edit.
    const { module, driver } = splitSource(text);
    edit(joinSource({ module: withRedlock(module, version === "4" ? "4" : "5"), driver }), false);
  };
  const { noDiscovery } = useMessages(SEARCH_MESSAGES);
  const { runtime } = current ?? source;
  const libraries = versionsIn(source.text, runtime);
  const differs = isOtherRuntime(source.text, source.runtime, runtime);
  return (
    <div className={css["toolbar"]}>
      <header>
        <h2>{messages.title}</h2>
        <button type="button" className={css["link"]} onClick={onBack}>
          {back}
        </button>
      </header>
      <div className={css["source"]}>
        <DraftMenu program={program} />
        <FileButton label={messages.open} accept=".ts,.mts,.cts,.js,.mjs,.cjs" onFile={(file) => void open(file)} />
        <Button onClick={save}>{messages.save}</Button>
      </div>
      {packagesIn(text).includes("redlock") && (
        <div className={css["source"]}>
          <Select
            label={messages.redlockVersion}
            value={markedRedlock(text) ?? "5"}
            options={REDLOCK_VERSIONS.map((value) => ({ value, text: value }))}
            onChange={chooseRedlock}
          />
        </div>
      )}
      {drafts.hasUnsaved && (
        <p role="alert">
          {messages.notSaved}{" "}
          <button type="button" className={css["link"]} onClick={save}>
            {messages.download}
          </button>
        </p>
      )}
      {refused?.text === text ? (
        <p role="alert">{refused.reason}</p>
      ) : (
        <p>
          {[
            ...(isLinked(program) ? [<b key="author">{messages.authors} </b>] : []),
            ...(differs ? [<b key="runtime">{messages.otherRuntime} </b>] : []),
            ...(usesSentinel(source.addresses) ? [<b key="sentinel">{noDiscovery} </b>] : []),
            [...libraries, messages.inBrowser].join(" · "),
          ]}
        </p>
      )}
    </div>
  );
}
