import { type ReactNode, useState } from "react";
import { Brand } from "../../shared/ui/brand.tsx";
import { useMedia } from "../../shared/ui/use-media.ts";
import { siteAddress } from "../../shared/url/site.ts";
import css from "./page.module.css";
import { useNarrator } from "../../playback/replay/use.ts";
import { switchTo, useWords } from "../../views/story/strings.ts";

export function Head() {
  const words = useWords();
  const narrator = useNarrator();
  const [dialog, setDialog] = useState<ReactNode>(null);
  const other = words.lang === "en" ? "zh-CN" : "en";
  const share = async (): Promise<void> => {
    narrator.pause();
    const { shareDialog } = await import("./share.tsx");
    setDialog(await shareDialog(narrator, words, () => setDialog(null)));
  };
  const embed = async (): Promise<void> => {
    narrator.pause();
    const { embedDialog } = await import("./embed.tsx");
    setDialog(await embedDialog(narrator, words, () => setDialog(null)));
  };
  const fail = (): void => narrator.store.setState({ failed: true });
  const roomy = useMedia("(min-width: 56rem)");
  return (
    <header className={css["head"]}>
      <a className={css["brand"]} href={siteAddress("")}>
        <Brand />
        <span>Lockstep</span>
      </a>
      <nav aria-label={words.sandboxes}>
        <a href={siteAddress("?sandbox=raft")}>Raft</a>
        <a href={siteAddress("?sandbox=etcd")}>etcd</a>
        <a href={siteAddress("?sandbox=locks")}>{words.locks}</a>
      </nav>
      <a href={siteAddress("stories/")}>{words.stories}</a>
      <button type="button" onClick={() => void share().catch(fail)}>
        {words.share}
      </button>
      {roomy ? (
        <button type="button" onClick={() => void embed().catch(fail)}>
          {words.embed}
        </button>
      ) : null}
      <button type="button" lang={other} onClick={() => switchTo(other)}>
        {words.other}
      </button>
      {dialog}
    </header>
  );
}
