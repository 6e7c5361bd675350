/** Takes a list of names and links, and shows how it is marked. */
import { useId } from "react";
import { useStore } from "zustand";
import { localize } from "../../i18n/messages.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import { Button } from "../../shared/ui/button.tsx";
import { FileButton } from "../../shared/ui/file-button.tsx";
import { siteUrl } from "../../shared/url/site.ts";
import { CodePageChoice } from "./code-page-choice.tsx";
import type { Desk } from "./desk.ts";
import { Frame } from "./frame.tsx";
import { KeptLists } from "./kept-lists.tsx";
import css from "./mark.module.css";
import { MARK_MESSAGES } from "./messages.ts";
import { Results } from "./results.tsx";

export function MarkPage({ desk }: { readonly desk: Desk }) {
  const { marking } = desk;
  const { readings, pasted, isUnsaved } = useStore(desk.store);
  const messages = useMessages(MARK_MESSAGES);
  const lang = useLang();
  const problem = useStore(marking.store, (state) => state.problem);
  const text = pasted?.text ?? "";
  const id = useId();
  return (
    <Frame title={messages.titleFor(localize(marking.named.challenge.title, lang))}>
      <p className={css["bar"]}>
        <a href={siteUrl("?mark")}>{messages.change}</a>
        <a href={siteUrl("docs/guides/marking/")}>{messages.guide}</a>
      </p>
      <label htmlFor={id}>
        <b>{messages.list}</b> {messages.about}
      </label>
      {/* Some browsers check spelling on a server. */}
      <textarea
        id={id}
        value={text}
        onChange={({ target }) => desk.type(target.value)}
        autoComplete="off"
        rows={5}
        wrap="off"
        spellCheck={false}
      />
      <p className={css["bar"]}>
        <Button look="solid" onClick={() => desk.mark(text)}>
          {messages.mark}
        </Button>
        <FileButton label={messages.open} accept=".csv,.tsv,.txt" onFile={(file) => void desk.openFile(file)} />
      </p>
      {problem && <p role="alert">{messages.problems[problem]}</p>}
      {readings.length > 0 && (
        <CodePageChoice
          readings={readings}
          onChoose={(text) => desk.mark(text)}
          onCancel={() => desk.dismissReadings()}
        />
      )}
      {isUnsaved && <p role="alert">{messages.notSaved}</p>}
      <KeptLists desk={desk} />
      <Results marking={marking} />
    </Frame>
  );
}
