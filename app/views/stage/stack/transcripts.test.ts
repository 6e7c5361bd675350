/**
 * Each file in `transcripts/` has commands. Under each `show` stands what the whole stack then says, indented.
 * After an intended change, run this file with `-u`, and read the difference.
 */
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { clientName } from "../../../../engine/index.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { headlineOf } from "../headline/headline.ts";
import { leaseText } from "./key-model.ts";
import { stackModel } from "./stack-model.ts";
import { keyListOf, rowFace } from "./terminals/rows.ts";
import { ScriptedRun } from "./testing.ts";

await Promise.all([loadLang("en"), loadLang("zh-CN")]);

const FOLDER = fileURLToPath(new URL("transcripts/", import.meta.url));
const MARKS = { done: "✓", now: "▶", stuck: "■", failed: "✗", "to-come": "○" };

function describe(view: Mirror, lang: "en" | "zh-CN"): string[] {
  const language = languageOf(lang);
  const model = stackModel(view, language)!;
  const { cards, keys, chain, steps, logIn } = model;
  const source = { view, model, language, chain };
  const list = keyListOf(source);
  const rows = list.rows.map((row) => `${list.changed.has(row.id) ? "→" : "-"} ${rowFace(row, list, source).label}`);
  const { title, detail } = headlineOf(view, language, { chain });
  const last = Math.max(...[...view.members.values()].map(({ lastIndex }) => lastIndex));
  const log = logIn({ first: last - 1, columns: 2, hasRevisions: false });
  return [
    `${title} | ${detail}`,
    ...steps.map(({ state, text }, i) => `${MARKS[state]} ${i + 1} ${text}`),
    ...cards
      .slice(0, 3)
      .map(({ id, card, where }) => `${clientName(id)}: ${[...card.text, where && `(${where})`].join(" ")}`),
    ...(view.lab === null ? rows : []),
    view.lab &&
      `keys: ${keys
        .slice(0, 3)
        .map(({ name, rank, lease }) => `${name}, ${rank}, ${leaseText(lease, view.at, lang, true)[0]}`)
        .join("; ")}`,
    ...log.rows.map(({ id, status, entries, firstIndex, commit }) => {
      const cells = entries.flatMap(({ label, kind }, i) => {
        const index = firstIndex + i;
        return index < log.first ? [] : `${index}${index > commit ? "?" : ""} ${kind === "no-op" ? kind : label}`;
      });
      return `${id} ${status}: ${cells.join(", ").replaceAll("\n", " ")}`;
    }),
  ].flatMap((line) => (line ? `    ${line.replaceAll(/\s+/g, " ").trim()}` : []));
}

async function transcribe(text: string): Promise<string> {
  const lines = text.split("\n").filter((line) => !line.startsWith(" "));
  const scripted = new ScriptedRun(lines.find((line) => line.startsWith("run"))!);
  const output: string[] = [];
  for (const line of lines) {
    output.push(line);
    const [verb = "", lang] = line.split(" ");
    if (verb === "show") output.push(...describe(scripted.view, lang === "zh" ? "zh-CN" : "en"));
    else if (!["", "#", "run"].includes(verb)) await scripted.do(line);
  }
  return output.join("\n");
}

it.each(readdirSync(FOLDER))("%s", async (name) => {
  await expect(await transcribe(readFileSync(FOLDER + name, "utf8"))).toMatchFileSnapshot(FOLDER + name);
});
