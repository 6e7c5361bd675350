import { type ReactNode, useState } from "react";
import { otherLang } from "../../i18n/lang.ts";
import { chooseLang } from "../../i18n/store.ts";
import { useReplayPlayback } from "../../playback/replay/use.ts";
import { Brand } from "../../shared/ui/brand.tsx";
import { useMedia } from "../../shared/ui/use-media.ts";
import { siteUrl } from "../../shared/url/site.ts";
import { useStoryStrings } from "../../views/story/messages.ts";
import "../../shared/styles/header.css";

export function Header() {
  const strings = useStoryStrings();
  const player = useReplayPlayback();
  const [dialog, setDialog] = useState<ReactNode>(null);
  const other = otherLang(strings.lang);
  const open = async (what: "share" | "embed"): Promise<void> => {
    player.pause();
    const [{ default: ShareDialog }, { openFile }] = await Promise.all([
      import("../../features/share/share-dialog.tsx"),
      import("../open-file.ts"),
    ]);
    setDialog(
      <ShareDialog
        what={what}
        onAnnotate={annotate}
        onOpenFile={(file) => void openFile(file)}
        onClose={() => setDialog(null)}
      />,
    );
  };
  const fail = (error: unknown): void => player.reportError(error);
  const annotate = (): void =>
    void import("../handoff/annotate.ts").then(({ annotateStory }) => annotateStory(player)).catch(fail);
  const roomy = useMedia("(min-width: 56rem)");
  return (
    <header className="head">
      <SiteNavigation />
      <button
        type="button"
        onClick={() => void import("./history.ts").then(({ takeOver }) => takeOver(player)).catch(fail)}
      >
        {strings.takeOver}
      </button>
      {roomy ? (
        <button type="button" onClick={annotate}>
          {strings.annotate}
        </button>
      ) : null}
      <button type="button" onClick={() => void open("share").catch(fail)}>
        {strings.share}
      </button>
      {roomy ? (
        <button type="button" onClick={() => void open("embed").catch(fail)}>
          {strings.embed}
        </button>
      ) : null}
      <button type="button" lang={other} onClick={() => chooseLang(other)}>
        {strings.other}
      </button>
      {dialog}
    </header>
  );
}

export function SiteNavigation() {
  const strings = useStoryStrings();
  return (
    <>
      <a className="brand" href={siteUrl("")}>
        <Brand />
        <span>Lockstep</span>
      </a>
      <nav aria-label={strings.sandboxes}>
        <a href={siteUrl("?sandbox=raft")}>Raft</a>
        <a href={siteUrl("?sandbox=etcd")}>etcd</a>
        <a href={siteUrl("?sandbox=locks")}>{strings.locks}</a>
      </nav>
      <a href={siteUrl("stories/")}>{strings.stories}</a>
    </>
  );
}
