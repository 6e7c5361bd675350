import { type ReactNode, useTransition } from "react";
import { clientName } from "../../../../../engine/index.ts";
import { useLang } from "../../../../i18n/store.ts";
import { usePlayer, useRunState } from "../../../../playback/live/use.ts";
import { shownView } from "../../../../playback/store/selectors.ts";
import { Button } from "../../../../shared/ui/button.tsx";
import { guidedOffer } from "../../lock/guided-offer.ts";
import { LOCK_MESSAGES } from "../../../stage/lock/messages.ts";
import { protectedResource } from "../../../picture/scene/resource.ts";
import { guideStepIn } from "./guide.ts";
import { LIVE_MESSAGES } from "./messages.ts";

/** The lock sandbox's next offer. While the run only has to go on, the button says so and keeps its place. */
export default function GuideButton() {
  return useGuideButton(false);
}

/** Null if there is no offer. The counter's card has no button for a wait. */
export function useGuideButton(isOnCard: boolean): ReactNode {
  const lang = useLang();
  const player = usePlayer();
  const state = useRunState((current) => current);
  const [isBusy, whileBusy] = useTransition();
  const step = guideStepIn(state);
  const resource = protectedResource(shownView(state));
  if (step === null || resource === null) return null;
  const { label, act, why } = guidedOffer(step, resource, LOCK_MESSAGES[lang], player);
  const text = label ?? (step.is === "wait" && !isOnCard ? LIVE_MESSAGES[lang].waiting(clientName(step.client)) : null);
  if (text === null) return null;
  const run = (): void => {
    if (isBusy) return;
    whileBusy(async () => {
      await act?.();
    });
  };
  return (
    <Button data-guide="" title={why} aria-disabled={act === undefined} aria-busy={isBusy} onClick={run}>
      {text}
    </Button>
  );
}
