import { type Step, stepsFace, type StepsLook, wordedSteps } from "../../../picture/faces/steps.ts";
import { useRuler } from "../../../picture/paint/use-ruler.ts";
import { Steps } from "../../../picture/paint/steps.tsx";
import { useRoom } from "../../../picture/paint/use-room.ts";

interface Props {
  readonly kind: StepsLook["kind"];
  readonly steps: readonly Step[];
}

/** The key to the numbers on the picture's trail. */
export function CauseSteps({ kind, steps }: Props) {
  const ruler = useRuler();
  const [measure, { width }] = useRoom();
  const least: StepsLook = { kind, size: 14, words: "current", room: width * 16 };
  const look = { ...least, ...wordedSteps(ruler, steps, { ...least, size: 15 }, 1) };
  return <div ref={measure}>{width > 0 && <Steps kind={kind} face={stepsFace(ruler, steps, look)} />}</div>;
}
