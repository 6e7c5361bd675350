import { useMessages } from "../../../../i18n/store.ts";
import { Listing } from "../../debugger/listing.tsx";
import { useSelectedClient } from "../../debugger/selection.ts";
import { useClients } from "../../debugger/use-clients.ts";
import { CONTROL_MESSAGES } from "../messages.ts";
import css from "./view.module.css";

/** The clients' program, with a letter at each one's line. */
export default function Code() {
  const { code } = useMessages(CONTROL_MESSAGES);
  const clients = useClients() ?? [];
  const selectedId = useSelectedClient();
  const selected = clients.find(({ id }) => id === selectedId) ?? clients[0];
  return (
    <section className={css["listing"]} aria-label={code}>
      {selected && <Listing clients={clients} selected={selected} language="pseudo" showsNotes={false} isWatching />}
    </section>
  );
}
