import { DEFAULT_CONFIG } from "../../scenario/config.ts";
import { factPhrases } from "./conditions.ts";
import { deedPhrases } from "./deeds.ts";
import { triggerPhrases } from "./file.ts";
import { CLIENT_PHRASES, memberPhrases } from "./targets.ts";

/** Every form that a faults file can use, by the blank that it fills. */
export function vocabulary(): Readonly<Record<string, readonly string[]>> {
  const { members } = DEFAULT_CONFIG;
  return {
    MOMENT: Object.keys(triggerPhrases(members)),
    FACT: [...Object.keys(factPhrases(members)), "FACT and FACT"],
    FAULT: Object.keys(deedPhrases(DEFAULT_CONFIG)),
    MEMBER: Object.keys(memberPhrases(members)),
    WHO: ["MEMBER", ...Object.keys(CLIENT_PHRASES)],
  };
}
