import { defineMessages } from "../../../../i18n/messages.ts";
import { CLUSTER_EN } from "./en.ts";
import { CLUSTER_ZH } from "./zh.ts";

export const CLUSTER_MESSAGES = defineMessages({ en: CLUSTER_EN, zh: CLUSTER_ZH });
