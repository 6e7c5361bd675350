import { type Micros, SECOND } from "../../../engine/index.ts";
import type { Lang } from "../../i18n/lang.ts";
import { defineMessages } from "../../i18n/messages.ts";
import { EN as STAGE_EN } from "../../views/story/en.ts";
import { ZH as STAGE_ZH } from "../../views/story/zh.ts";
import { EN } from "./en.ts";
import { ZH } from "./zh.ts";

export type BranchStrings = typeof EN & { readonly lang: Lang; readonly stage: typeof STAGE_EN };

export const MESSAGES = defineMessages<BranchStrings>({
  en: { ...EN, lang: "en", stage: STAGE_EN },
  zh: { ...ZH, lang: "zh-CN", stage: STAGE_ZH },
});

export function formatTime({ stage }: BranchStrings, at: Micros): string {
  return stage.seconds(String(Number((at / SECOND).toFixed(3))));
}
