/** Puts the page into the document and starts its world. */
import { type ReactNode, Suspense, useDeferredValue, useEffect } from "react";
import { useText } from "../../i18n/use-text.ts";
import type { LivePlayback } from "../../playback/live/controls.ts";
import { createLivePlayback } from "../../playback/live/create.ts";
import { followLinks, startWorld } from "../../playback/live/start.ts";
import { hasStarted } from "../../playback/store/selectors.ts";
import { subjectOf } from "../../playback/store/subject.ts";
import { useView, useWorld, WorldContext } from "../../playback/store/use.ts";
import { MAIN_WORLD } from "../../playback/store/worlds.ts";
import { onDroppedFile } from "../../shared/ui/dropped-files.ts";
import { currentTheme } from "../../shared/ui/theme.ts";
import { queryParam } from "../../shared/url/location.ts";
import { renderRoot } from "../../views/boundary/error-boundary.tsx";
import { lazyPanel } from "../../views/boundary/lazy-panel.tsx";
import { PlaybackProvider } from "../playback-provider.tsx";
import { RaftPage } from "./raft-page.tsx";

export function startPage(root: HTMLElement, player = createLivePlayback(MAIN_WORLD), beside?: ReactNode): void {
  currentTheme();
  document.documentElement.dataset["view"] = "sandbox";
  if (queryParam("present") !== null) document.documentElement.dataset["present"] = "";
  void startWorld(player, window.location);
  followLinks(player);
  onDroppedFile((file) => void player.loadLink(file));
  renderRoot(
    root,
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
      <PlaybackProvider playback={player}>
        <SubjectPage />
      </PlaybackProvider>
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
