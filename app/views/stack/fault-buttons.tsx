/** The three faults that are worth trying first. After its fault, each button offers the repair in the same place. */
import { useState } from "react";
import { useShallow } from "zustand/react/shallow";
import { clientName, type Command } from "../../../engine/index.ts";
import { useMessages } from "../../i18n/store.ts";
import { usePlayer, useRunState, useView } from "../../playback/live/use.ts";
import { isWaiting } from "../../playback/store/selectors.ts";
import { Button } from "../../shared/ui/button.tsx";
import { lazyPanel } from "../boundary/lazy-panel.tsx";
import { CLUSTER_MESSAGES } from "../cluster/messages.ts";
import { hasLock } from "../lock/card-model.ts";
import { crashOffer, pauseOffer } from "./choices.ts";
import { CONTROL_MESSAGES } from "./messages.ts";
import { WithQuestion } from "./invitation.tsx";

const PartitionDialog = lazyPanel(() => import("../cluster/partition-dialog.tsx"));

interface Props {
  /** Null while there is nobody to apply it to. The button keeps the focus meanwhile. */
  readonly command: Command | null;
  readonly label: string;
  readonly fault: "crash" | "pause";
}

function CommandButton({ command, label, fault }: Props) {
  const isBusy = useRunState(isWaiting(command));
  const player = usePlayer();
  // The second half of a double click would undo the first.
  const run = (clicks: number): void => void (command !== null && clicks < 2 && player.dispatch(command));
  return (
    <WithQuestion fault={fault}>
      <Button
        {...(fault === "crash" && { look: "solid" })}
        aria-busy={isBusy}
        data-fault=""
        aria-disabled={command === null}
        onClick={({ detail }) => run(detail)}
      >
        {label}
      </Button>
    </WithQuestion>
  );
}

export function CrashButton() {
  const { restart } = useMessages(CONTROL_MESSAGES);
  const { crash } = useMessages(CLUSTER_MESSAGES);
  const offer = useView(useShallow(crashOffer));
  const label = offer?.type === "restart" ? restart(offer.process) : crash.leader;
  return <CommandButton fault="crash" label={label} command={offer} />;
}

export function PauseButton() {
  const { resume, pauseHolder } = useMessages(CONTROL_MESSAGES);
  const offer = useView(useShallow(pauseOffer));
  if (!useView(({ lab }) => lab !== null && hasLock(lab))) return null;
  const label = offer?.type === "resume" ? resume(clientName(offer.process)) : pauseHolder;
  return <CommandButton fault="pause" label={label} command={offer} />;
}

export function PartitionButton() {
  const { heal, partition } = useMessages(CONTROL_MESSAGES);
  const player = usePlayer();
  const isWhole = useView(({ cuts }) => cuts.size === 0);
  const [isOpen, setOpen] = useState(false);
  const isBusy = useRunState(
    ({ waiting }) =>
      waiting !== undefined && (isOpen || waiting.some(({ type }) => type === "partition" || type === "cut")),
  );
  return (
    <>
      <WithQuestion fault="partition">
        <Button aria-busy={isBusy} onClick={() => (isWhole ? setOpen(true) : void player.dispatch({ type: "heal" }))}>
          {isWhole ? partition : heal}
        </Button>
      </WithQuestion>
      {isOpen && <PartitionDialog onClose={() => setOpen(false)} />}
    </>
  );
}
