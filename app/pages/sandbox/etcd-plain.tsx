/** The two columns of the etcd sandbox's plain view. The whole stack needs neither. */
import { firstPanel } from "../../views/boundary/lazy-panel.tsx";
import { ExternalClientList } from "../../views/live/external/client-list.tsx";
import { ExternalHeadline } from "../../views/live/external/headline.tsx";
import { StoreCard } from "../../views/live/store/store-card.tsx";
import { StoreHeadline } from "../../views/live/store/store-headline.tsx";
import { TryNext } from "../../views/live/store/try-next.tsx";

const ConsolePanel = firstPanel(() => import("../../views/live/console/console-panel.tsx"));

interface Props {
  readonly hasExternalClients: boolean;
}

export function Controls({ hasExternalClients }: Props) {
  return (
    <>
      {hasExternalClients ? <ExternalHeadline /> : <StoreHeadline />}
      <ConsolePanel />
      <TryNext />
    </>
  );
}

export function Subject({ hasExternalClients }: Props) {
  return <StoreCard>{hasExternalClients ? <ExternalClientList /> : null}</StoreCard>;
}
