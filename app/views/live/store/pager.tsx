import { useMessages } from "../../../i18n/store.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { FIRST_CHANGE } from "../../stage/store/axis.ts";
import type { RevisionAxis } from "../../stage/store/model.ts";
import { STORE_MESSAGES } from "./messages.ts";

interface Props {
  readonly axis: RevisionAxis;
  readonly revision: number;
  /** Ends the axis at this revision. Null follows the current one. */
  readonly onPin: (revision: number | null) => void;
}

/** Moves the revision axis by its own length. */
export function Pager({ axis: { first, last }, revision, onPin }: Props) {
  const messages = useMessages(STORE_MESSAGES);
  const later = last + (last - first + 1);
  if (first <= FIRST_CHANGE && last === revision) return null;
  const button = (label: string, sign: string, to: number | null, disabled = false) => (
    <Button look="quiet" square aria-label={label} disabled={disabled} onClick={() => onPin(to)}>
      {sign}
    </Button>
  );
  return (
    <>
      {button(messages.earlier, "‹", first - 1, first <= FIRST_CHANGE)}
      {button(messages.later, "›", later < revision ? later : null, last === revision)}
      {later < revision ? button(messages.latest, "»", null) : null}
    </>
  );
}
