/** Shows the reader's progress in the course. */
import { currentStep, finishedSteps, importProgress, progressFile } from "../../../shared/progress.ts";
import { saveFile } from "../../../shared/ui/save-file.ts";
import { currentTheme } from "../../../shared/ui/theme.ts";
import { all, one } from "./document.ts";

/** The page groups the steps by chapter, so their numbers give the order. */
const stepRows = (): HTMLLIElement[] => all<HTMLLIElement>(".course li").toSorted((a, b) => a.value - b.value);
const stepIds = (): string[] => stepRows().map(({ dataset }) => dataset["step"] ?? "");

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
  const rows = stepRows();
  const course = stepIds();
  const finished = finishedSteps();
  const current = currentStep(course, finished);
  const hasBegun = course.some((id) => finished.includes(id));
  for (const step of all("[data-step]")) {
    const id = step.dataset["step"] ?? "";
    step.dataset["is"] = finished.includes(id) ? "done" : id === current ? "here" : "ahead";
  }
  for (const count of all("[data-slot=done]")) count.textContent = String(all(".course li[data-is=done]").length);
  for (const count of all("[data-slot=essentials-done]"))
    count.textContent = String(all(".essentials [data-is=done]").length);

  const place = Math.max(0, course.indexOf(current ?? ""));
  const [button, row] = [one(".continue") as HTMLAnchorElement, rows[place]];
  button.href = (one("a", row) as HTMLAnchorElement).href;
  one("[data-slot=title]").replaceChildren(...one(".name", row).cloneNode(true).childNodes);
  for (const number of all("[data-slot=number]")) number.textContent = String(place + 1);
  for (const [i, word] of all("[data-swap]", button).entries())
    word.hidden = (i === 1) !== (hasBegun && current !== undefined);
}

/** The page's markup has the English posters, in the system's theme. */
export function showPosters(): void {
  const { lang } = document.documentElement;
  const media = { auto: "(prefers-color-scheme: dark)", dark: "all", light: "not all" }[currentTheme()];
  const translated = (url: string): string => url.replace(/poster\.[\w-]+\./, `poster.${lang}.`);
  for (const source of all<HTMLSourceElement>(".course source"))
    Object.assign(source, { media, srcset: translated(source.srcset) });
  for (const image of all<HTMLImageElement>(".course img")) image.src = translated(image.src);
}
