/** The one live region in which a live page or embed tells a screen reader about its run. */
import { useRunState } from "../../../playback/live/use.ts";
import { awaitsEngine } from "../../../playback/store/selectors.ts";
import { lazyPanel } from "../../boundary/lazy-panel.tsx";
import type { Moment } from "./announce.ts";

const Announcer = lazyPanel(() => import("./announcer.tsx"));

export function Announcements({ headline }: Pick<Moment, "headline">) {
  // The announcer's words must not delay the engine. Until they load, only a recorded crash can happen, and the title tells it.
  const isStarting = useRunState(awaitsEngine);
  const hasActed = useRunState(({ actionTimes }) => actionTimes.length > 0);
  return (
    <div className="sr-only" aria-live="polite" aria-atomic data-announcements="">
      {isStarting ? hasActed && headline.title : <Announcer headline={headline} />}
    </div>
  );
}
