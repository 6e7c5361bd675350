import { use, useId, useTransition } from "react";
import { Button } from "../../../../shared/ui/button.tsx";
import { CloseMore } from "../more.tsx";

interface Props {
  readonly label: string;
  readonly about: string;
  /** Why the moment cannot be staged now. */
  readonly reason: string | null;
  /** @returns whether it was staged */
  readonly onStage: () => Promise<boolean>;
}

export function StagedButton({ label, about, reason, onStage }: Props) {
  const closeMore = use(CloseMore);
  const [isBusy, whileBusy] = useTransition();
  const reasonId = useId();
  const run = async (): Promise<void> => {
    if (reason === null && (await onStage())) closeMore?.();
  };
  return (
    <>
      <Button
        data-guide=""
        title={reason ?? about}
        aria-busy={isBusy}
        aria-disabled={reason !== null}
        aria-describedby={reason === null ? undefined : reasonId}
        onClick={() => isBusy || whileBusy(run)}
      >
        {label}
      </Button>
      {reason !== null && !isBusy && (
        <small id={reasonId} className={closeMore ? undefined : "sr-only"}>
          {reason}
        </small>
      )}
    </>
  );
}
