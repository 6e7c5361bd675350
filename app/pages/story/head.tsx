import { type ReactNode, useState } from "react";
import { Brand } from "../../shared/ui/brand.tsx";
import { useMedia } from "../../shared/ui/use-media.ts";
import { siteUrl } from "../../shared/url/site.ts";
import css from "./page.module.css";
import { useReplayPlayback } from "../../playback/replay/use.ts";
import { switchTo, useWords } from "../../views/story/strings.ts";

export function Head() {
  const words = useWords();
  const player = useReplayPlayback();
  const [dialog, setDialog] = useState<ReactNode>(null);
  const other = words.lang === "en" ? "zh-CN" : "en";
  const share = async (): Promise<void> => {
    player.pause();
    const { shareDialog } = await import("./share.tsx");
    setDialog(await shareDialog(player, words, () => setDialog(null)));
  };
  const embed = async (): Promise<void> => {
    player.pause();
    const { embedDialog } = await import("./embed.tsx");
    setDialog(await embedDialog(player, words, () => setDialog(null)));
  };
  const fail = (): void => player.store.setState({ failed: true });
  const roomy = useMedia("(min-width: 56rem)");
  return (
    <header className={css["head"]}>
      <a className={css["brand"]} href={siteUrl("")}>
        <Brand />
        <span>Lockstep</span>
      </a>
      <nav aria-label={words.sandboxes}>
        <a href={siteUrl("?sandbox=raft")}>Raft</a>
        <a href={siteUrl("?sandbox=etcd")}>etcd</a>
        <a href={siteUrl("?sandbox=locks")}>{words.locks}</a>
      </nav>
      <a href={siteUrl("stories/")}>{words.stories}</a>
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
