/** The page without a challenge: it says what went wrong, opens a file, and lists the course's challenges. */
import { CHALLENGE_FILES } from "../../../engine/api/challenge.ts";
import type { Lang } from "../../i18n/lang.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import { FileButton } from "../../shared/ui/file-button.tsx";
import { usePageTitle } from "../../shared/ui/use-page-title.ts";
import { siteUrl } from "../../shared/url/site.ts";
import { Header } from "../../views/header/header.tsx";
import page from "../../views/story/page.module.css";
import css from "./challenge.module.css";
import { CHALLENGE_MESSAGES } from "./messages.ts";

interface Props {
  readonly problem: ((lang: Lang) => string) | null;
  readonly onFile: (file: File) => void;
}

export function Chooser({ problem, onFile }: Props) {
  const [messages, lang] = [useMessages(CHALLENGE_MESSAGES), useLang()];
  usePageTitle(messages.chooser);
  return (
    <div className={`${page["page"]} ${css["page"]}`}>
      <Header current="learn" />
      <main className={css["chooser"]}>
        <h1>{messages.chooser}</h1>
        {problem && (
          <p className={css["verdict"]} role="alert" data-outcome="rejected">
            {problem(lang)}
          </p>
        )}
        <p>
          <FileButton label={messages.openFile} onFile={onFile} />{" "}
          <a href={siteUrl("docs/guides/challenges/")}>{messages.format}</a> ·{" "}
          <a href={siteUrl("?mark")}>{messages.marking}</a>
        </p>
        <ul>
          {[...CHALLENGE_FILES].map(([id, { title }]) => (
            <li key={id}>
              <a href={siteUrl(`?challenge=${id}`)}>{title[lang === "en" ? 0 : 1]}</a>
            </li>
          ))}
        </ul>
      </main>
    </div>
  );
}
