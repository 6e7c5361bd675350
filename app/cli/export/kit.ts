/** Writes a kit with only the stories and systems that its sources need, and prints the markup for each source. */
import { existsSync, readFileSync, realpathSync } from "node:fs";
import { basename, join } from "node:path";
import { posterPaths } from "../../features/export/posters.ts";
import { attributesOfLink } from "../../features/share/embed/opening.ts";
import { attributesText, type EmbedAttributes } from "../../features/share/embed/snippets.ts";
import { escapeXml } from "../../shared/draw/svg.ts";
import { unpackFragment } from "../../shared/link/fragment.ts";
import { packLink } from "../../shared/link/link.ts";
import { parsePlayerFile, type ReadPlayerFile } from "../../shared/player/files.ts";
import { assembleKit, digestOf, jsonFile } from "../../shared/player/kit.ts";
import { bodyOf, RUN_FILE_FORM } from "../../../engine/index.ts";
import { systemsOfStory } from "../../../engine/api/catalogue.ts";
import type { KitRequest } from "./arguments.ts";
import { digestAt, readRecord, updateFolder } from "./kit-folder.ts";
import { likelyUrl } from "./kit-url.ts";
import { type AnySource, bundleOf, type Origin, readAnySource, type RunSource } from "./source.ts";

/** Reads a file of the built site, by its path from the site's root. */
export type ReadSite = (path: string) => Promise<Buffer>;

export function playerFilesOf(readSite: ReadSite): ReadPlayerFile {
  return async (path) => parsePlayerFile(String(await readSite(path)));
}

interface Embed {
  readonly named: EmbedAttributes;
  readonly comment?: string;
}

/** Adds a file to the kit, and returns the attribute that opens it. */
type AddFile = (origin: Origin, content: Uint8Array) => EmbedAttributes;

/** @returns what was written, and the markup to paste */
export async function writeKit(request: KitRequest, readSite: ReadSite): Promise<string> {
  const { out, force } = request;
  const sources = await Promise.all(
    [...new Set(request.sources)].map((given) => readAnySource(given, request.prepare)),
  );
  // Replaying finds mistakes that parsing cannot, such as a highlight of a server that the run does not have.
  await Promise.all(
    sources.flatMap((source) => ("run" in source && playsAsStory(source) ? bundleOf(source, "en") : [])),
  );

  const base = (request.url ?? likelyUrl(out)).replace(/([^/])$/, "$1/");
  const ownFiles = new Map<string, Uint8Array>();
  const addFile: AddFile = (origin, content) => {
    const name = freeName(origin, content, ownFiles, out);
    ownFiles.set(name, content);
    return { src: base + encodeURIComponent(name) };
  };
  const embeds = (await Promise.all(sources.map(withMaskedBody))).flatMap((source) => embedsOf(source, addFile));
  const posters = await Promise.all(
    embeds
      .flatMap(({ named }) => (named.story === undefined ? [] : posterPaths(named.story)))
      .map(async (path) => [path, String(await readSite(path))] as const),
  );

  const before = readRecord(out);
  const all = request.all || before.all;
  const parts = [...new Set([...before.parts, ...sources.flatMap(partsOf)])].sort();
  const includes = (part: string): boolean => all || parts.includes(part);
  const files = await assembleKit({ includes, posters, ownFiles }, playerFilesOf(readSite));
  await updateFolder(out, files, { ...before, all, parts }, force);

  const bytes = [...files.values()].reduce((sum, { length }) => sum + length, 0);
  return [
    `Wrote a kit of ${files.size} files (${(bytes / 1e6).toFixed(1)} MB) to ${out}`,
    `If your site serves that folder at ${base}, paste this into a page. For another path, use --url.`,
    "",
    `<script src="${escapeXml(base)}lockstep.js"></script>`,
    ...(embeds.length > 0 ? embeds : [{ named: { src: "YOUR-STORY.lockstep.json" } }]).map(markupOf),
  ].join("\n");
}

function markupOf({ named, comment }: Embed): string {
  const element = `\n<lockstep-story ${attributesText(named)}></lockstep-story>`;
  return comment === undefined ? element : `\n<!-- ${comment} -->${element}`;
}

/** A link that was shared before its run began has nothing to play, but it can still open live. */
function playsAsStory({ kind, run }: RunSource): boolean {
  return kind === "file" || run.story !== undefined || run.at > (run.spec.config.lab?.warmUp ?? 0);
}

/** The link or the file's content that the kit gets in the place of the given one. */
type KitSource = AnySource & { readonly maskedLink?: string; readonly maskedFile?: Uint8Array };

async function withMaskedBody(source: AnySource): Promise<KitSource> {
  if (!("run" in source) || !source.isMasked) return source;
  // Another release's run is still that release's, so that it opens by its commands' times.
  const body = { ...bodyOf(source.run), v: source.run.version };
  if (source.kind === "file") return { ...source, maskedFile: jsonFile({ lockstep: RUN_FILE_FORM, ...body }) };
  const link = await packLink(body);
  if (!link.ok) throw new Error("With its masks, the run is too large for a link. Export its run file.");
  return { ...source, maskedLink: `#${link.value}` };
}

function embedsOf(source: KitSource, addFile: AddFile): Embed[] {
  if ("named" in source) return [{ named: source.named }];
  if (source.kind === "challenge") return [{ named: addFile(source.origin, source.handout) }];
  if (source.kind === "file") return [{ named: addFile(source, source.maskedFile ?? readFileSync(source.given)) }];
  const found = unpackFragment(source.maskedLink ?? source.given);
  if (found.is !== "whole") throw new Error(`${source.given} is not a whole link.`);
  const live = { named: attributesOfLink(found.link), comment: "The link as a live sandbox, at its shared moment" };
  if (!playsAsStory(source)) return [live];
  // The link's own fields are kept, because they name the engine version that recorded the run.
  const named = addFile(source, jsonFile({ lockstep: RUN_FILE_FORM, ...JSON.parse(found.body) }));
  return source.run.story === undefined
    ? [{ named, comment: "The link as a story, from its start" }, live]
    : [{ named }];
}

function partsOf(source: AnySource): string[] {
  const systems = systemsOfStory("run" in source ? source.run : source.story).map((name) => `system:${name}`);
  if (source.kind === "challenge") return [...systems, "challenge"];
  // An embed shows a case, or a run without captions, as a live simulation unless it asks for scenes.
  const live = [...systems, "live", "cases"];
  if (source.kind === "sandbox") return live;
  if (source.kind !== "story") return source.run.story === undefined ? live : systems;
  const { id, script } = source.story;
  if (script === undefined) return live;
  return [...systems, `story:${id}`, ...(script.control ? ["control"] : [])];
}

function freeName(
  { kind, given }: Origin,
  content: Uint8Array,
  added: Map<string, Uint8Array>,
  folder: string,
): string {
  const isFree = (digest: string | null): boolean => digest === null || digest === digestOf(content);
  const isUnused = (name: string): boolean => isFree(digestOf(added.get(name) ?? content));
  let name = `${basename(given).replace(/(?:\.lockstep)?\.json$/i, "")}.lockstep.json`;
  // A link must not replace the file of an earlier link, which a page may still embed.
  if (kind === "link")
    for (let n = 1; !isUnused((name = `story-${n}.lockstep.json`)) || !isFree(digestAt(join(folder, name)));) n += 1;
  if (!isUnused(name)) throw new Error(`${given} and another source would both become ${name}. Rename one of them.`);
  const path = join(folder, name);
  if (kind === "file" && existsSync(path) && realpathSync(path) === realpathSync(given) && !isFree(digestAt(path)))
    throw new Error(`${given} would be overwritten by its copy without secrets or solution. Move it out of ${folder}.`);
  return name;
}
