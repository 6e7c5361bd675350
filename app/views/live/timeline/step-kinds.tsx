/** What the two step buttons step by. */
import { create } from "zustand";
import type { StepKind } from "../../../../engine/index.ts";
import { useMessages } from "../../../i18n/store.ts";
import { useText } from "../../../i18n/use-text.ts";
import { useView } from "../../../playback/live/use.ts";
import { stepKey } from "../../../playback/store/selectors.ts";
import { Select } from "../../../shared/ui/select.tsx";
import { TIMELINE_MESSAGES } from "./messages.ts";
import css from "./transport.module.css";

const STEPS: readonly StepKind[] = ["event", "message", "role"];
const LAB_STEPS: readonly StepKind[] = [...STEPS, "lock", "step:*"];

const useChoice = create<StepKind>(() => "event");

const useSteps = (): readonly StepKind[] => (useView((view) => view.lab !== null) ? LAB_STEPS : STEPS);

export function useStepKind(): StepKind {
  const choice = useChoice();
  return useSteps().includes(choice) ? choice : "event";
}

export function StepKinds() {
  const text = useText();
  const messages = useMessages(TIMELINE_MESSAGES);
  return (
    <div className={css["step"]}>
      <Select
        label={messages.step}
        value={useStepKind()}
        options={useSteps().map((value) => ({ value, text: text(`transport.step.${stepKey(value)}`) }))}
        onChange={(value) => useChoice.setState(value as StepKind, true)}
      />
    </div>
  );
}
