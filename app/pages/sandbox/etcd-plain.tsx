/** The parts of the etcd sandbox's plain view. The whole stack needs none of them. */
import { useRunState } from "../../playback/live/use.ts";
import { firstPanel } from "../../views/boundary/lazy-panel.tsx";
import { ExternalClientList } from "../../views/live/external/client-list.tsx";
import { ExternalHeadline, StoreHeadline } from "../../views/live/plain/store-headline.tsx";
import type { FrameProps } from "../../views/live/stack/frame/headline-row.tsx";
import { StoreCard } from "../../views/live/store/store-card.tsx";
import { TryNext } from "../../views/live/store/try-next.tsx";

const ConsolePanel = firstPanel(() => import("../../views/live/console/console-panel.tsx"));

const useHasExternalClients = (): boolean => useRunState(({ spec }) => spec.config.etcd?.outside !== undefined);

export function Headline(frame: FrameProps) {
  return useHasExternalClients() ? <ExternalHeadline {...frame} /> : <StoreHeadline {...frame} />;
}

export function Side() {
  return (
    <>
      <ConsolePanel />
      <TryNext />
    </>
  );
}

export function Drawing() {
  return <StoreCard>{useHasExternalClients() ? <ExternalClientList /> : null}</StoreCard>;
}
