import { use } from "react";
import { useMessages } from "../../i18n/store.ts";
import { Button } from "../../shared/ui/button.tsx";
import { CONTROL_MESSAGES } from "../../views/live/stack/messages.ts";
import { CloseMore } from "../../views/live/stack/more.tsx";

/** Opens the list of incidents, from the bar or from "More controls". */
export function IncidentsButton({ onOpen }: { readonly onOpen: () => void }) {
  const { incidents } = useMessages(CONTROL_MESSAGES);
  const closeMore = use(CloseMore);
  const open = (): void => {
    closeMore?.();
    onOpen();
  };
  return <Button onClick={open}>{incidents}</Button>;
}
