import { type ReactNode, useState } from "react";
import { maskProblemText, type SecretSource } from "../../../engine/index.ts";
import { localize } from "../../i18n/messages.ts";
import { useLang, useMessages } from "../../i18n/store.ts";
import { NotMaskable, type Prepare, withMasks, withSecrets } from "../../playback/outgoing.ts";
import { Check } from "../../shared/ui/field.tsx";
import { useAsync } from "../../shared/ui/use-async.ts";
import { MESSAGES } from "./messages.ts";

interface Masking {
  readonly prepare: Prepare;
  /** Whether the run is known to have secrets that must not leave. */
  readonly hidesSecrets: boolean;
  /** The checkbox with which the user opts out. Null for a run without secrets. */
  readonly choice: ReactNode;
}

/** @param findSecrets masks the run, and returns whose secrets it had */
export function useMasking(findSecrets: () => Promise<readonly SecretSource[]>): Masking {
  const [messages, lang] = [useMessages(MESSAGES), useLang()];
  const [isOn, setOn] = useState(true);
  const found = useAsync(findSecrets);
  const hasNone = Array.isArray(found) && found.length === 0;
  const sources = found instanceof Error ? [] : (found ?? []);
  const what = isOn ? sources.map((source) => messages.masked[source]).join(" ") : messages.unmasked;
  const problem = found instanceof NotMaskable ? localize(maskProblemText(found.problem), lang) : null;
  return {
    prepare: isOn ? withMasks : withSecrets,
    hidesSecrets: isOn && found !== undefined && !hasNone,
    choice:
      found === undefined || hasNone ? null : (
        <>
          <Check label={messages.mask} what={what} checked={isOn} onChange={setOn} />
          {isOn && problem !== null && <p role="alert">{messages.notMaskable(problem)}</p>}
        </>
      ),
  };
}
