/** Puts the page into the document and starts its world. */
import { type ReactNode, Suspense, useDeferredValue, useEffect } from "react";
import { createRoot } from "react-dom/client";
import { lazyPanel } from "../../views/boundary/lazy-panel.ts";
import { useText } from "../../i18n/use-text.ts";
import { createPlayer, type LivePlayback } from "../../playback/live/create.ts";
import { followLinks, startWorld } from "../../playback/live/start.ts";
import { PlayerContext } from "../../playback/live/use.ts";
import { hasStarted } from "../../playback/store/selectors.ts";
import { subjectOf } from "../../playback/store/subject.ts";
import { useView, useWorld, WorldContext } from "../../playback/store/use.ts";
import { MAIN_WORLD } from "../../playback/store/worlds.ts";
import { onDroppedFile } from "../../shared/ui/dropped-files.ts";
import { currentTheme } from "../../shared/ui/theme.ts";
import { RaftPage } from "./raft-page.tsx";

export function startPage(root: HTMLElement, player = createPlayer(MAIN_WORLD), beside?: ReactNode): void {
  currentTheme();
  document.documentElement.dataset["view"] = "sandbox";
  if (new URLSearchParams(window.location.search).has("present")) document.documentElement.dataset["present"] = "";
  void startWorld(player, window.location);
  followLinks(player);
  onDroppedFile((file) => void player.loadLink(file));
  createRoot(root).render(
    <>
      <Page player={player} />
      {beside}
    </>,
  );
}

const loadLabPage = () => import("./lab-page.tsx");
const LabPage = lazyPanel(loadLabPage);
const EtcdPage = lazyPanel(() => import("./etcd-page.tsx"));

function Page({ player }: { readonly player: LivePlayback }) {
  const text = useText();
  useEffect(() => {
    document.title = text("app.title");
  }, [text]);
  return (
    <WorldContext value={player.world}>
      <PlayerContext value={player}>
        <SubjectPage />
      </PlayerContext>
    </WorldContext>
  );
}

/** The page of what runs. The one before stays until the next is there. */
function SubjectPage() {
  const subject = useDeferredValue(useWorld(subjectOf));
  const started = useView(hasStarted);
  // It is small, and would else come after its run, which the page before cannot show.
  useEffect(() => void (started && loadLabPage()), [started]);
  return (
    <Suspense fallback={null}>
      {subject === "raft" ? <RaftPage /> : subject === "labs" ? <LabPage /> : <EtcdPage />}
    </Suspense>
  );
}
