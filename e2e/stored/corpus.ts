/** Loads the links that released versions produced, and what each showed. Never re-record one to make a test pass. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { deflateRawSync } from "node:zlib";
import { present } from "../../engine/base/assert.ts";
import { SITE } from "../browser/site.ts";

/** The state of a run at one moment, as the embed protocol reported it. */
export interface Observed {
  readonly seconds: number;
  readonly n: number;
  readonly hash: string;
}

/** The shared moment, five seconds later, and the end of each other branch. */
export interface Observations {
  readonly moment: Observed;
  readonly later: Observed;
  readonly futures?: readonly Observed[];
}

export interface Released {
  readonly kept?: Observations;
  readonly name: string;
  readonly address: string;
  readonly locale: string;
  readonly shown: { readonly facts: Readonly<Record<string, unknown>> };
}

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), "utf8");

const linksIn = (folder: string): Released[] =>
  readdirSync(new URL(folder, import.meta.url))
    .filter((file) => file.endsWith(".json"))
    .map((file) => JSON.parse(read(`${folder}/${file}`)) as Released);

/** The links for which the page's own state was recorded. */
export const CORPUS = ["engine-7", "engine-8"].flatMap(linksIn);
/** These have only what the embed protocol reported. */
const LATER_LINKS: readonly Pick<Released, "name" | "address" | "kept">[] = ["engine-9", "engine-10"].flatMap(linksIn);

/** A story file as `lockstep explore` wrote it. */
export const EXPLORE_FILE = fileURLToPath(new URL("engine-9/export/explore-guest-list.lockstep.json", import.meta.url));

export const linkNamed = (name: string): Released =>
  present(
    CORPUS.find((link) => link.name === name),
    name,
  );

export const RUN_FILES = ["engine-8/files", "engine-9/files"].flatMap((folder) =>
  Object.entries<Observations>(JSON.parse(read(`${folder}/kept.json`))).map(([name, kept]) => ({
    name,
    kept,
    text: read(`${folder}/${name}`),
  })),
);

/** The runs of engines 8 to 10 in link form (`1.…`), whether they were released as links or as files. */
export const RELEASED_RUNS = [
  ...[...CORPUS, ...LATER_LINKS].flatMap(({ name, address, kept }) => {
    const [, packed] = /[#&]s=(1\.[\w-]+)/.exec(address) ?? [];
    return packed === undefined || kept === undefined ? [] : [{ name, kept, packed }];
  }),
  ...RUN_FILES.map(({ name, kept, text }) => {
    const body = JSON.stringify({ ...JSON.parse(text), lockstep: undefined });
    return { name, kept, packed: `1.${deflateRawSync(body).toString("base64url")}` };
  }),
];

export const HAS_V7 = existsSync(`${SITE}/v7`);
export const NO_V7 = "engine 7 is not built: it needs the git history and npm run build -- --releases";
