/**
 * Each file in `transcripts/` has commands. Under each `show` stands what the whole stack then says, indented.
 * After an intended change, run this file with `-u`, and read the difference.
 */
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { assert, expect, it } from "vitest";
import { clientName, type Command, MS, type ProcessId, SECOND } from "../../../../engine/index.ts";
import { DECLARED, type LabConfig, labRunConfig, withClients, withProgram } from "../../../../engine/lock-labs.ts";
import { Run } from "../../../../engine/scenario/run.ts";
import { ALL_SYSTEMS } from "../../../../engine/scenario/systems.ts";
import { languageOf, loadLang } from "../../../i18n/language.ts";
import { storyNamed } from "../../../playback/live/stories.ts";
import { applyDelta, EMPTY_MIRROR, type Mirror } from "../../../shared/view/mirror.ts";
import { headlineOf } from "../headline/headline.ts";
import { currentStep } from "./chain.ts";
import { chainOf } from "./chains.ts";
import { leaseText } from "./key-model.ts";
import { stackModel } from "./stack-model.ts";

await Promise.all([loadLang("en"), loadLang("zh-CN")]);

const FOLDER = fileURLToPath(new URL("transcripts/", import.meta.url));
const HOME = storyNamed("lock-queue")!.spec.config.lab!;
const MARKS = { done: "✓", now: "▶", stuck: "■", failed: "✗", "to-come": "○" };

const idOf = (name: string) => (/^[A-Z]$/.test(name) ? `c${name.charCodeAt(0) - 64}` : name) as ProcessId;

/** The home page's lab, with changes such as `servers=5`. */
function labWith(settings: string[]): LabConfig {
  const { program, servers, clients, fenced, deadline } = Object.fromEntries(settings.map((one) => one.split("=")));
  const declared = DECLARED.find(({ id }) => id === program);
  const lab = withClients(declared ? withProgram(HOME, declared) : HOME, Number(clients ?? 3));
  const params = { ...lab.params, ...(deadline === "off" && { ownDeadline: false }) };
  return { ...lab, params, servers: Number(servers ?? 3), fenced: fenced === "on" };
}

function commandsFor(verb: string, names: string[], view: Mirror): Command[] {
  const ids = names.map(idOf);
  if (verb === "heal") return [{ type: "heal" }];
  if (verb === "slow") {
    const latency = Number(names[2]) * MS;
    const quality = { ...view.network, latencyMin: latency, latencyMax: latency };
    return [{ type: "link", link: { from: ids[0]!, to: ids[1]! }, quality }];
  }
  if (verb !== "split") return ids.map((process) => ({ type: verb, process }) as Command);
  // A client that is not named keeps all its links.
  const hasClient = names.some((name) => /^[A-Z]$/.test(name));
  const others = [...view.memberIds, ...(hasClient ? view.lab!.clients.map(({ id }) => id) : [])];
  return [{ type: "partition", groups: [ids, others.filter((id) => !ids.includes(id))] }];
}

function describe(view: Mirror, lang: "en" | "zh-CN"): string[] {
  const language = languageOf(lang);
  const { cards, keys, chain, steps, logIn } = stackModel(view, language)!;
  const { title, detail } = headlineOf(view, language, { chain });
  const last = Math.max(...[...view.members.values()].map(({ lastIndex }) => lastIndex));
  const log = logIn({ first: last - 1, columns: 2, hasRevisions: false });
  return [
    `${title} | ${detail}`,
    ...steps.map(({ state, text }, i) => `${MARKS[state]} ${i + 1} ${text}`),
    ...cards
      .slice(0, 3)
      .map(({ id, card, where }) => `${clientName(id)}: ${[...card.text, where && `(${where})`].join(" ")}`),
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
  ].map((line) => `    ${line.replaceAll(/\s+/g, " ").trim()}`);
}

async function transcribe(text: string): Promise<string> {
  const lines = text.split("\n").filter((line) => !line.startsWith(" "));
  const lab = labWith(lines.find((line) => line.startsWith("run"))!.split(" "));
  const run = new Run({ seed: 1, config: labRunConfig(lab) }, [], undefined, ALL_SYSTEMS);
  let view = EMPTY_MIRROR;
  const advance = async (to: number) => {
    do await run.advance(to);
    while (run.position.at < to);
    view = applyDelta(view, run.keyframe());
  };
  const output: string[] = [];
  for (const line of lines) {
    output.push(line);
    const [verb = "", ...args] = line.split(" ");
    if (["", "#", "run"].includes(verb)) continue;
    if (verb === "at") await advance(lab.warmUp + Math.round(Number(args[0]) * SECOND));
    else if (verb === "show") output.push(...describe(view, args[0] === "zh" ? "zh-CN" : "en"));
    else if (verb === "until") {
      const limit = view.at + 2 * SECOND;
      const isReached = (chain = chainOf(view)) => chain !== null && (currentStep(chain)?.name ?? "done") === args[0];
      while (!isReached() && view.at < limit) await advance(view.at + MS);
      assert(isReached(), line);
    } else {
      for (const command of commandsFor(verb, args, view)) assert.isNull(run.command(command), line);
      await advance(view.at);
    }
  }
  return output.join("\n");
}

it.each(readdirSync(FOLDER))("%s", async (name) => {
  await expect(await transcribe(readFileSync(FOLDER + name, "utf8"))).toMatchFileSnapshot(FOLDER + name);
});
