/** Asks which challenge is to be marked. */
import { useState } from "react";
import { CHALLENGE_FILES } from "../../../engine/api/challenge.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import { Button } from "../../shared/ui/button.tsx";
import { FileButton } from "../../shared/ui/file-button.tsx";
import { siteUrl } from "../../shared/url/site.ts";
import type { Rejection } from "../challenge/claims.tsx";
import { CHALLENGE_MESSAGES } from "../challenge/messages.ts";
import { Frame } from "./frame.tsx";
import { MARK_MESSAGES } from "./messages.ts";
import { countKeptLists, deleteAllLists } from "./stored-lists.ts";

interface Props {
  readonly problem: Rejection | null;
  readonly onFile: (file: File) => void;
}

export function Chooser({ problem, onFile }: Props) {
  const messages = useMessages(MARK_MESSAGES);
  const lang = useLang();
  const [keptCount, setKeptCount] = useState(countKeptLists);
  const deleteAll = (): void => {
    deleteAllLists();
    setKeptCount(countKeptLists());
  };
  return (
    <Frame title={messages.title}>
      {problem && <p role="alert">{problem(lang)}</p>}
      <p>{messages.choose}</p>
      <p>
        <FileButton label={CHALLENGE_MESSAGES[lang].openFile} onFile={onFile} />
      </p>
      <ul>
        {[...CHALLENGE_FILES].map(([id, { title }]) => (
          <li key={id}>
            <a href={siteUrl(`?mark&challenge=${id}`)}>{title[lang === "en" ? 0 : 1]}</a>
          </li>
        ))}
      </ul>
      {keptCount > 0 && (
        <p>
          <Button onClick={deleteAll}>{messages.deleteAll(keptCount)}</Button>
        </p>
      )}
    </Frame>
  );
}
