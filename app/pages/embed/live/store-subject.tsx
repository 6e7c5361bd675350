import { useView } from "../../../playback/live/use.ts";
import { ExternalClientList } from "../../../views/external/client-list.tsx";
import { externalClientsOf } from "../../../views/external/clients.ts";
import { ExternalHeadline } from "../../../views/external/headline.tsx";
import { StoreCard } from "../../../views/store/store-card.tsx";
import { StoreHeadline } from "../../../views/store/store-headline.tsx";
import css from "./running.module.css";

export default function StoreSubject() {
  const hasExternalClients = useView((view) => externalClientsOf(view).length > 0);
  return (
    <>
      {hasExternalClients ? <ExternalHeadline /> : <StoreHeadline />}
      <div className={css["subject"]}>
        <StoreCard>{hasExternalClients ? <ExternalClientList /> : null}</StoreCard>
      </div>
    </>
  );
}
