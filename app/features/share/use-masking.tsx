import { type ReactNode, useState } from "react";
import type { SecretSource } from "../../../engine/index.ts";
import { type Prepare, withMasks, withSecrets } from "../../playback/outgoing.ts";
import { useAsync } from "../../shared/ui/use-async.ts";
import { MaskChoice } from "./mask-choice.tsx";

interface Masking {
  readonly prepare: Prepare;
  /** Whether the run is known to have secrets that must not leave. */
  readonly hidesSecrets: boolean;
  /** The checkbox with which the user opts out. */
  readonly choice: ReactNode;
}

/** @param findSecrets masks the run, and returns whose secrets it had */
export function useMasking(findSecrets: () => Promise<readonly SecretSource[]>): Masking {
  const [isOn, setOn] = useState(true);
  const found = useAsync(findSecrets) ?? [];
  return {
    prepare: isOn ? withMasks : withSecrets,
    hidesSecrets: isOn && (found instanceof Error || found.length > 0),
    choice: <MaskChoice found={found} isOn={isOn} onChange={setOn} />,
  };
}
