/** The three faults that are worth trying first. After its fault, each button offers the repair in the same place. */
import { type ComponentProps, useState } from "react";
import { useShallow } from "zustand/react/shallow";
import { useLang, useMessages } from "../../../i18n/store.ts";
import { usePlayer, useRunState, useView } from "../../../playback/live/use.ts";
import { isWaiting } from "../../../playback/store/selectors.ts";
import { Button } from "../../../shared/ui/button.tsx";
import { lazyPanel } from "../../boundary/lazy-panel.tsx";
import { hasLock } from "../../stage/lock/card-model.ts";
import {
  type BarFault,
  canHeal,
  firstFault,
  commandOfClick,
  crashLabel,
  crashOffer,
  isPartitionWaiting,
  type Offer,
  pauseLabel,
  pauseOffer,
} from "./choices.ts";
import { CONTROL_MESSAGES } from "./messages.ts";

const PartitionDialog = lazyPanel(() => import("../cluster/partition-dialog.tsx"));

interface Props {
  /** Null while there is nobody to apply it to. The button keeps the focus meanwhile. */
  readonly command: Offer;
  readonly label: string;
  readonly fault: "crash" | "pause";
}

/** A button keeps the width of its fault when it offers the repair, and has the fault's question as its tooltip. */
function useLook(fault: BarFault): ComponentProps<typeof Button> & { readonly "data-width-of": string } {
  const lang = useLang();
  const { questions, partition } = CONTROL_MESSAGES[lang];
  const isFirst = useView(firstFault) === fault;
  const widths = { crash: crashLabel(null, lang), pause: pauseLabel(null, lang), partition };
  const hasQuestion = useView(({ lab }) => lab !== null && hasLock(lab));
  return {
    "data-width-of": widths[fault],
    ...(isFirst && { look: "solid" }),
    ...(hasQuestion && { title: questions[fault] }),
  };
}

function CommandButton({ command, label, fault }: Props) {
  const isBusy = useRunState(isWaiting(command));
  const player = usePlayer();
  const run = (clicked: Offer): void => void (clicked && player.dispatch(clicked));
  return (
    <Button
      {...useLook(fault)}
      aria-busy={isBusy}
      data-fault=""
      aria-disabled={command === null}
      onClick={({ detail }) => run(commandOfClick(command, detail))}
    >
      {label}
    </Button>
  );
}

export function CrashButton() {
  const lang = useLang();
  const offer = useView(useShallow(crashOffer));
  return <CommandButton fault="crash" label={crashLabel(offer, lang)} command={offer} />;
}

export function PauseButton() {
  const lang = useLang();
  const offer = useView(useShallow(pauseOffer));
  if (!useView(({ lab }) => lab !== null && hasLock(lab))) return null;
  return <CommandButton fault="pause" label={pauseLabel(offer, lang)} command={offer} />;
}

export function PartitionButton() {
  const { heal, partition } = useMessages(CONTROL_MESSAGES);
  const player = usePlayer();
  const heals = useView(canHeal);
  const [isOpen, setOpen] = useState(false);
  const isBusy = useRunState((state) => isPartitionWaiting(state, isOpen));
  return (
    <>
      <Button
        {...useLook("partition")}
        aria-busy={isBusy}
        onClick={() => (heals ? void player.dispatch({ type: "heal" }) : setOpen(true))}
      >
        {heals ? heal : partition}
      </Button>
      {isOpen && <PartitionDialog onClose={() => setOpen(false)} />}
    </>
  );
}
