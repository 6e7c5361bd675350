/** Shows the reader's progress in the course. */
import { currentStep, finishedSteps } from "../../../shared/progress.ts";
import { all, one } from "./document.ts";

export function showProgress(): void {
  const rows = all(".course li");
  const course = rows.map(({ dataset }) => dataset["step"] ?? "");
  const finished = finishedSteps();
  const current = currentStep(course, finished);
  const hasBegun = course.some((id) => finished.includes(id));
  for (const step of all("[data-step]")) {
    const id = step.dataset["step"] ?? "";
    step.dataset["is"] = finished.includes(id) ? "done" : id === current ? "here" : "ahead";
  }
  for (const count of all("[data-slot=done]"))
    count.textContent = String(all("li[data-is=done]", count.closest(".chapter, .course") ?? document).length);

  const place = Math.max(0, course.indexOf(current ?? ""));
  const [button, row] = [one(".continue") as HTMLAnchorElement, rows[place]];
  button.href = (one("a", row) as HTMLAnchorElement).href;
  one("[data-slot=title]").replaceChildren(...one(".name", row).cloneNode(true).childNodes);
  for (const number of all("[data-slot=number]")) number.textContent = String(place + 1);
  for (const [i, word] of all("[data-swap]", button).entries())
    word.hidden = (i === 1) !== (hasBegun && current !== undefined);
}
