/** A kit: the embed scripts and `player.html`, with only the stories and systems that its sources need. */
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { escapeXml } from "../../app/shared/draw/svg.ts";
import { unpackFragment } from "../../app/shared/link/fragment.ts";
import { blockPath, MANIFEST_PATH, parsePlayerFile } from "../../app/shared/player/files.ts";
import { blocksOf, chunksFor, type Manifest, noticesOf } from "../../app/shared/player/manifest.ts";
import { KIT_NOTICES, playerPage } from "../../app/shared/player/page.ts";
import { RUN_FILE_FORM } from "../../engine/index.ts";
import { systemsOfStory } from "../../engine/outcomes.ts";
import type { KitRequest } from "./arguments.ts";
import { digestAt, digestOf, readRecord, updateFolder } from "./kit-folder.ts";
import { likelyUrl } from "./kit-url.ts";
import { bundleOf, readChallenge, readSource, type RunSource, type Source } from "./source.ts";

/** Reads a file of the built site, by its path from the site's root. */
export type ReadSite = (path: string) => Promise<Buffer>;

const SCRIPTS = ["lockstep.js", "lockstep-reveal.js", "player/here.gif"];
const POSTERS = ["en", "zh-CN"].flatMap((lang) =>
  ["light", "dark", "light.narrow", "dark.narrow"].map((look) => `poster.${lang}.${look}.svg`),
);

/** @returns what was written, and the markup to paste */
export async function writeKit(request: KitRequest, readSite: ReadSite): Promise<string> {
  const { out, force } = request;
  const named = await Promise.all(
    [...new Set(request.sources)].map(async (given) => ({ given, challenge: await readChallenge(given) })),
  );
  const sources = await Promise.all(named.flatMap(({ given, challenge }) => (challenge ? [] : readSource(given))));
  const ofChallenges = named.flatMap(({ challenge }) =>
    challenge ? ["challenge", ...systemsOfStory(challenge.plot).map((name) => `system:${name}`)] : [],
  );
  // Replaying finds mistakes that parsing cannot, such as a highlight of a server that the run does not have.
  await Promise.all(sources.filter(({ kind }) => kind !== "story").map((source) => bundleOf(source, "en")));
  const before = readRecord(out);
  const all = request.all || before.all;
  const parts = [...new Set([...before.parts, ...sources.flatMap(partsOf), ...ofChallenges])].sort();
  const manifest = parsePlayerFile(String(await readSite(MANIFEST_PATH))) as Manifest;
  const chunks = chunksFor(manifest, (part) => all || parts.includes(part));
  const blocks = blocksOf(manifest, chunks);
  const copied = [
    ...SCRIPTS,
    ...blocks.map((name) => blockPath(name, manifest.version)),
    ...sources.flatMap((one) =>
      one.kind === "story" && !one.story.script?.control ? POSTERS.map((name) => `story/${one.story.id}/${name}`) : [],
    ),
  ];
  const files = new Map(await Promise.all(copied.map(async (path) => [path, await readSite(path)] as const)));
  files.set("player.html", Buffer.from(playerPage(manifest, { chunks, flag: "copy" })));
  files.set(KIT_NOTICES, Buffer.from(`\uFEFF${noticesOf(manifest, blocks)}`));
  const base = (request.url ?? likelyUrl(out)).replace(/([^/])$/, "$1/");
  const srcOf = (source: Pick<RunSource, "kind" | "given">, content: Buffer): string =>
    `src="${escapeXml(base + encodeURIComponent(addStoryFile(source, content, files, out)))}"`;
  const attributes = sources.map((source) =>
    source.kind === "story"
      ? source.story.script?.control
        ? `control="${source.story.script.control.name}"`
        : `story="${source.story.id}"`
      : srcOf(source, source.kind === "file" ? readFileSync(source.given) : fileOfLink(source.given)),
  );
  attributes.push(
    ...named.flatMap(({ given, challenge }) => (challenge ? srcOf({ kind: "file", given }, challenge.handout) : [])),
  );
  await updateFolder(out, files, { ...before, all, parts }, force);
  const bytes = [...files.values()].reduce((sum, { length }) => sum + length, 0);
  return [
    `Wrote a kit of ${files.size} files (${(bytes / 1e6).toFixed(1)} MB) to ${out}`,
    `If your site serves that folder at ${base}, paste this into a page. For another path, use --url.`,
    "",
    `<script src="${escapeXml(base)}lockstep.js"></script>`,
    ...(attributes.length > 0 ? attributes : ['src="YOUR-STORY.lockstep.json"']).map(
      (attribute) => `\n<lockstep-story ${attribute}></lockstep-story>`,
    ),
  ].join("\n");
}

function partsOf(source: Source): string[] {
  const systems = systemsOfStory(source.kind === "story" ? source.story : source.run).map((name) => `system:${name}`);
  // An embed shows a case, or a run without captions, as a live simulation unless it asks for scenes.
  const live = [...systems, "live", "cases"];
  if (source.kind !== "story") return source.run.story === undefined ? live : systems;
  const { id, script } = source.story;
  if (script === undefined) return live;
  return [...systems, `story:${id}`, ...(script.control ? ["control"] : [])];
}

/** @returns the file's name in the kit */
function addStoryFile(
  { kind, given }: Pick<RunSource, "kind" | "given">,
  content: Buffer,
  files: Map<string, Buffer>,
  folder: string,
): string {
  const isFree = (digest: string | null): boolean => digest === null || digest === digestOf(content);
  const isUnused = (name: string): boolean => isFree(digestOf(files.get(name) ?? content));
  let name = `${basename(given).replace(/(?:\.lockstep)?\.json$/i, "")}.lockstep.json`;
  // A link must not replace the file of an earlier link, which a page may still embed.
  if (kind === "link")
    for (let n = 1; !isUnused((name = `story-${n}.lockstep.json`)) || !isFree(digestAt(join(folder, name))); ) n += 1;
  if (!isUnused(name)) throw new Error(`${given} and another source would both become ${name}. Rename one of them.`);
  files.set(name, content);
  return name;
}

/** The link's own fields are kept, because they name the engine version that recorded the run. */
function fileOfLink(link: string): Buffer {
  const found = unpackFragment(link);
  const body: object = JSON.parse("body" in found ? found.body : "");
  return Buffer.from(`${JSON.stringify({ lockstep: RUN_FILE_FORM, ...body }, null, 2)}\n`);
}
