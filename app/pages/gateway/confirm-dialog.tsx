import { Button } from "../../shared/ui/button.tsx";
import { Dialog } from "../../shared/ui/dialog.tsx";
import { useExternalStrings } from "../../views/live/external/messages.ts";
import css from "../../views/live/external/external.module.css";
import { answer, useConfirmation } from "./confirmation.ts";

export function ConfirmDialog() {
  const strings = useExternalStrings();
  const disruption = useConfirmation(({ question }) => question?.disruption);
  if (disruption === undefined) return null;
  const [title, text, confirmLabel] = strings.confirmations[disruption];
  return (
    <Dialog title={title} close={strings.close} onClose={() => answer(false)}>
      <p>{text}</p>
      <div className={css["answers"]}>
        <Button look="solid" onClick={() => answer(true)}>
          {confirmLabel}
        </Button>
        <Button onClick={() => answer(false)}>{strings.cancel}</Button>
      </div>
    </Dialog>
  );
}
