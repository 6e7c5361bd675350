/** Shows the reader's predictions in the summary of the essentials. */
import { savedPredictions } from "../../../shared/progress.ts";
import { all, one } from "./document.ts";

export function showPredictions(): void {
  const saved = savedPredictions();
  const results = all("[data-lesson]").map((lesson) => {
    const isRight = saved[lesson.dataset["lesson"] ?? ""];
    const result = isRight === undefined ? "open" : isRight ? "right" : "missed";
    for (const text of all("[data-result]", lesson)) text.hidden = text.dataset["result"] !== result;
    return result;
  });
  const counts = {
    right: results.filter((result) => result === "right").length,
    answered: results.filter((result) => result !== "open").length,
  };
  for (const [name, count] of Object.entries(counts))
    for (const slot of all(`[data-slot=${name}]`)) slot.textContent = String(count);
  one("[data-score]").hidden = counts.answered === 0;
}
