import { defineMessages } from "../../i18n/messages.ts";

export const PREDICTION_MESSAGES = defineMessages({
  en: {
    choices: "Your prediction",
    answer: (label: string) => `The answer: ${label}.`,
    right: (label: string) => `✓ Right: ${label}.`,
    wrong: (guess: string, label: string) => `You said “${guess}”. The run says “${label}”.`,
    late: "This reply does not count, because you had already gone past the question.",
    hiddenTitle: "Shown after the question",
  },
  zh: {
    choices: "你的预测",
    answer: (label) => `答案：${label}。`,
    right: (label) => `✓ 答对了：${label}。`,
    wrong: (guess, label) => `你选的是“${guess}”，运行结果是“${label}”。`,
    late: "你之前已经翻过了这个问题，所以这次回答不计入结果。",
    hiddenTitle: "回答问题后显示",
  },
});
