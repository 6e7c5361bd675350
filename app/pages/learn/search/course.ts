/** Shows the reader's progress in the course. */
import { currentStep, finishedSteps, importProgress, progressFile } from "../../../shared/progress.ts";
import { saveFile } from "../../../shared/ui/save-file.ts";
import { all, one } from "./document.ts";

const stepIds = (): string[] => all(".course li").map(({ dataset }) => dataset["step"] ?? "");

export function initProgressFiles(): void {
  const input = one(".progress input") as HTMLInputElement;
  const add = async (file: File): Promise<void> => {
    const result = await importProgress(file, stepIds());
    for (const message of all("[data-result]")) message.hidden = message.dataset["result"] !== result;
    input.value = "";
    showProgress();
  };
  one("#export-progress").addEventListener("click", () => saveFile(progressFile(), "lockstep-progress.json"));
  one("#import-progress").addEventListener("click", () => input.click());
  input.addEventListener("change", () => void (input.files?.[0] && add(input.files[0])));
}

export function showProgress(): void {
  const [rows, course] = [all(".course li"), stepIds()];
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
