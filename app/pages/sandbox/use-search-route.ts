/** Switches between the lock sandbox and its search for a failure, which is open while the URL has `find`. */
import { useEffect, useEffectEvent, useState } from "react";
import { usePlayer } from "../../playback/live/use.ts";
import { readRunState } from "../../playback/store/run-state.ts";
import { findValueOf, searchedFencing } from "../../shared/url/find.ts";
import { currentEntry, pushDeeper } from "../../shared/url/history.ts";
import { queryParam, replaceUrl, runUrl } from "../../shared/url/location.ts";
import { onFileOpened } from "./open-file.ts";
import { usePanelState } from "./panel-state.ts";
import { useSession } from "./session.ts";

interface SearchRoute {
  /** Changes with each move to a search. Null while the sandbox is shown. */
  readonly visit: number | null;
  readonly open: () => void;
  readonly close: () => void;
  /** Replaces the sandbox's run with the one that a fragment names, with its `#`, and shows it. */
  readonly debug: (fragment: string) => Promise<void>;
}

const nextVisit = (last: number | null): number | null => (queryParam("find") === null ? null : (last ?? 0) + 1);

export function useSearchRoute(): SearchRoute {
  const [session, player] = [useSession(), usePlayer()];
  const [visit, setVisit] = useState(() => nextVisit(null));
  const follow = (): void => setVisit(nextVisit);
  useEffect(() => {
    const onMove = (): void => setVisit(nextVisit);
    addEventListener("popstate", onMove);
    return () => removeEventListener("popstate", onMove);
  }, []);
  // A dropped file replaces the run behind the search, whose card would then pass for the file's.
  const onFile = useEffectEvent(() => {
    if (visit === null) return;
    replaceUrl(session.url);
    follow();
  });
  useEffect(() => onFileOpened(() => onFile()), []);
  return {
    visit,
    open() {
      const resource = readRunState(player.runId).view.lab?.resource;
      pushDeeper(runUrl({ sandbox: "locks", find: findValueOf(searchedFencing(resource)) }));
      follow();
    },
    close() {
      if (currentEntry().depth !== undefined) return history.back();
      // The search was opened from a link, so the entry before it is not this sandbox.
      replaceUrl(session.url);
      follow();
    },
    async debug(fragment) {
      usePanelState.setState({ drawer: null, isDebugging: true });
      await session.open(`${runUrl({ sandbox: "locks" })}${fragment}`);
      follow();
    },
  };
}
