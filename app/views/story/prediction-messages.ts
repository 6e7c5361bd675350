import { defineMessages } from "../../i18n/messages.ts";

export const PREDICTION_MESSAGES = defineMessages({
  en: {
    choices: "Your prediction",
    answer: (label: string) => `The answer: ${label}.`,
    right: (label: string) => `✓ Right: ${label}.`,
    wrong: (guess: string, label: string) => `You said “${guess}”. The run says “${label}”.`,
    hiddenTitle: "Shown after the question",
  },
  zh: {
    choices: "你的预测",
    answer: (label) => `答案：${label}。`,
    right: (label) => `✓ 答对了：${label}。`,
    wrong: (guess, label) => `你选的是“${guess}”，运行结果是“${label}”。`,
    hiddenTitle: "回答问题后显示",
  },
});
