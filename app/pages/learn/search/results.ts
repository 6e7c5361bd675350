/** The catalogue's search UI. The rows in the page are the index, and the results are copies of them. */
import { SECOND } from "../../../../engine/index.ts";
import { setQuery, withAppearance } from "../../../shared/url/location.ts";
import { LESSONS, type Sign } from "../../signs/signs.ts";
import { axisFor, percent, ticksOf } from "../axis.ts";
import { all, queryValue, one } from "./document.ts";
import { loadIndexFile, type ManualEntry } from "./index-files.ts";
import { type Gap, gapsOf, type Listable, listOf } from "./listing.ts";
import { Index, type Searchable } from "./search.ts";

interface Entry extends Searchable, Listable {
  readonly row: HTMLElement;
  readonly span: number;
}

export function initSearch(): void {
  let index: Index<Entry> | undefined;
  const indexed = (): Index<Entry> => {
    if (index === undefined) {
      const cases = loadIndexFile("cases").then((html) => add(entriesIn(html ?? "")));
      const manual = loadIndexFile("docs").then((sections) => add(sections?.map(manualEntryOf) ?? []));
      void Promise.all([cases, manual]).then(() => one(".results").toggleAttribute("data-complete", true));
    }
    return (index ??= new Index(all("#index .row").map(entryOf)));
  };
  const add = (entries: readonly Entry[]): void => {
    indexed().add(entries);
    const focused = document.activeElement?.closest<HTMLElement>(".rows .row")?.dataset["id"];
    refresh(queryValue("ending"));
    all(".rows .row")
      .find(({ dataset }) => dataset["id"] === focused)
      ?.querySelector("a")
      ?.focus();
  };
  const field = one("#q") as HTMLInputElement;
  const refresh = (ending: string): void => {
    if (field.value.trim() === "") document.documentElement.dataset["search"] = "idle";
    else show(indexed(), field.value, ending);
    setQuery({ q: field.value, ending: ending === "all" ? "" : ending });
  };
  field.addEventListener("focus", () => setTimeout(indexed), { once: true });
  // Keep anything that was typed while the page was loading.
  field.value ||= queryValue("q");
  refresh(queryValue("ending"));
  // Unfinished Pinyin input is not a query. Phones also compose English words, and those are.
  field.addEventListener("input", ({ isComposing }) => (isComposing && field.matches(":lang(zh)")) || refresh("all"));
  field.addEventListener("compositionend", () => refresh("all"));
  one("fieldset").addEventListener("change", ({ target }) => refresh((target as HTMLInputElement).value));
  addEventListener("keydown", (event) => {
    const [key, next] =
      event.target === field
        ? ["Enter", all(".rows a, .starting-points a").find((link) => link.offsetParent !== null)]
        : ["/", field];
    if (event.key !== key || event.isComposing || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    next?.focus();
  });
}

function entryOf(row: HTMLElement): Entry {
  const { id = "", span = 0, aliases, more = "", weight = 1 } = row.dataset;
  const textIn = (selector: string): string =>
    all(selector, row)
      .map(({ textContent }) => textContent)
      .join(" ");
  const { tone } = one(".ending", row).dataset;
  return {
    id,
    page: id,
    row,
    tone,
    weight: Number(weight),
    span: Number(span),
    names: all(":is(a, .term) > [lang]", row).map(({ textContent }) => textContent),
    aliases: aliases?.split("\n") ?? [],
    text: textIn(".text, .ending"),
    body: more,
  };
}

function entriesIn(html: string): Entry[] {
  const list = Object.assign(document.createElement("ul"), { innerHTML: html });
  return all(".row", list).map(entryOf);
}

/** A row that was loaded later is not in the page, so its link has not followed changes of language and theme. */
function copyOf(row: HTMLElement): HTMLElement {
  const copy = row.cloneNode(true) as HTMLElement;
  for (const link of all<HTMLAnchorElement>("a", copy)) link.href = withAppearance(link.href);
  return copy;
}

function manualEntryOf({ path, anchor, title, lead, chineseLead, weight, words }: ManualEntry): Entry {
  const kind = chineseLead === undefined ? "manual" : "term";
  const row = one(`[data-id=${kind}]`, (one("template") as HTMLTemplateElement).content).cloneNode(true) as HTMLElement;
  const id = anchor === "" ? path : `${path}#${anchor}`;
  row.dataset["id"] = id;
  Object.assign(one("a", row), { href: new URL(`../${id}`, location.href).href, textContent: title });
  one(".text [lang=en]", row).textContent = lead;
  one(".text [lang=zh-CN]", row).textContent = chineseLead ?? lead;
  // A Chinese definition begins with the term's translation, if it has one.
  const names = [title, ...(chineseLead?.match(/^[^：]+(?=：)/) ?? [])];
  return {
    id,
    page: path,
    row,
    tone: undefined,
    weight,
    span: 0,
    names,
    text: `${lead} ${chineseLead ?? ""}`,
    body: words,
  };
}

function show(index: Index<Entry>, query: string, ending: string): void {
  const results = index.search(query);
  const { ended, chosen } = listOf(results.entries, ending);
  showGaps(gapsOf(results));
  document.documentElement.dataset["search"] = results.entries.length > 0 ? "found" : "none";
  for (const count of all("[data-count]")) count.textContent = String(ended(count.dataset["count"]).length);
  for (const radio of all<HTMLInputElement>("[name=ending]")) {
    radio.checked = radio.value === chosen;
    radio.disabled = ended(radio.value).length === 0;
  }
  draw(ended(chosen), results.answer);
  if (results.sign !== undefined) explain(results.sign);
}

/** Each of the sign's lessons says what tells its incident apart, and the first also says what the sign means. */
function explain({ text, condition, lessons }: Sign): void {
  const rows = all(".rows .row").flatMap((row) => {
    const lesson = lessons.find((id) => id === row.dataset["id"]);
    return lesson === undefined ? [] : [{ row, lesson }];
  });
  for (const [i, { row, lesson }] of rows.entries())
    for (const [side, span] of all(".text > [lang]", row).entries()) {
      const clue = elementOf("b", LESSONS[lesson].clue[side] ?? "");
      const meaning = [elementOf("code", text), " — ", condition[side] ?? "", document.createElement("br")];
      span.replaceChildren(...(i === 0 ? meaning : []), clue);
      span.style.overflowWrap = "anywhere";
    }
}

const elementOf = (tag: "b" | "code", textContent: string): HTMLElement =>
  Object.assign(document.createElement(tag), { textContent });

function showGaps(gaps: readonly Gap[]): void {
  for (const sentence of all("[data-gap]")) {
    const gap = gaps.find(({ kind }) => kind === sentence.dataset["gap"]);
    sentence.hidden = gap === undefined;
    one("[lang=en] > b", sentence).textContent = gap?.quoted.join(", ") ?? "";
    one("[lang=zh-CN] > b", sentence).textContent = gap?.quoted.join("") ?? "";
  }
  one(".gaps").hidden = gaps.length === 0;
}

function draw(entries: readonly Entry[], answer: Entry | undefined): void {
  const spans = entries.flatMap(({ span }) => span || []);
  const axis = axisFor(spans.length > 0 ? spans : [SECOND]);
  const [rows, timeScale] = [one(".rows"), one(".results .axis > svg")];
  rows.replaceChildren(
    ...entries.map(({ row, span }) => {
      const copy = copyOf(row);
      copy.toggleAttribute("data-answers", row === answer?.row);
      if (span === 0) return copy;
      one(".run", copy).toggleAttribute("data-cut", span > axis);
      one(".run > svg", copy).setAttribute("width", percent(span / axis));
      return copy;
    }),
  );
  timeScale.replaceChildren(
    ...ticksOf(axis).map(({ x, label }) => {
      const tick = one("svg", timeScale).cloneNode(true) as Element;
      tick.setAttribute("x", x);
      one("tspan", tick).textContent = label;
      return tick;
    }),
  );
  for (const key of all(".results [data-kind]")) key.hidden = rows.querySelector(`.${key.dataset["kind"]}`) === null;
}
