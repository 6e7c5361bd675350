/**
 * `node scripts/listings.ts`: compiles every variant of every listing against the real libraries
 * (docs/internals/listings.md). Arguments select languages. `--planted` injects an error into each listing and checks
 * that the compiler rejects it.
 */
import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { argv } from "node:process";
import { exitWith, UserError } from "../bin/errors.mjs";
import { readListings } from "../e2e/fixtures/listing-files.ts";
import { hasResource } from "../engine/labs/catalog.ts";
import { withCounterLines } from "../engine/labs/listings/counter.ts";
import { shownLines } from "../engine/labs/listings/lines.ts";
import { FILE_NAMES, languagesOf, sourceOf, variantsIn } from "../engine/labs/listings/listings.ts";
import { type Compiler, COMPILERS } from "./listings/compilers.ts";
import { digest, remove, ROOT } from "./lib/files.ts";

const PINS = join(ROOT, "scripts/listings");
const CACHE = join(ROOT, ".tmp/listings");

const planted = argv.includes("--planted");
const files = readListings();
const total = { passed: 0, failed: 0 };
for (const compiler of chosen(argv.slice(2).filter((word) => word !== "--planted"))) {
  const missing = await compiler.missing();
  if (missing !== null) {
    console.log(`skipped: the listings in ${compiler.name} need ${missing}`);
    continue;
  }
  const began = Date.now();
  const { passed, failed } = await check(compiler);
  const seconds = ((Date.now() - began) / 1_000).toFixed(1);
  console.log(`${compiler.name}: ${passed} of ${passed + failed} ${planted ? "refused" : "compiled"} (${seconds} s)`);
  total.passed += passed;
  total.failed += failed;
}
console.log(`${total.passed} passed, ${total.failed} failed`);
process.exitCode = total.failed > 0 ? 1 : 0;

function chosen(words: readonly string[]) {
  const names = COMPILERS.map(({ name }) => name.toLowerCase());
  const named = words.map(
    (word) =>
      COMPILERS[names.indexOf(word.toLowerCase())] ??
      exitWith(new UserError(`No language is called ${word}. There are: ${names.join(", ")}.`)),
  );
  return named.length > 0 ? named : COMPILERS;
}

async function check(compiler: Compiler) {
  const folder = join(await fetchLibraries(compiler), planted ? "planted" : "locks");
  await remove(folder);
  const paths = writeSources(compiler, folder);
  const { code, output } = await compiler.compile(folder, paths);
  const refused = code === 0 ? [] : paths.filter((path) => output.replaceAll("\\", "/").includes(path));
  const broken = code !== 0 && refused.length === 0;
  if (broken || (code !== 0 && !planted)) console.log(`In ${relative(ROOT, folder)}:\n${output}`);
  const failed = paths.filter((path) => broken || refused.includes(path) !== planted);
  for (const path of failed) console.log(`FAILED ${path}`);
  return { passed: paths.length - failed.length, failed: failed.length };
}

/**
 * Downloads again only when the pinned versions have changed.
 *
 * @returns the folder with the libraries
 */
async function fetchLibraries({ name, pins, fetch }: Compiler): Promise<string> {
  const folder = join(CACHE, name.toLowerCase());
  const stamp = join(folder, "fetched");
  const pinned = Buffer.concat(pins.map((pin) => readFileSync(join(PINS, pin))));
  const hash = digest(pinned);
  if (existsSync(stamp) && readFileSync(stamp, "utf8") === hash) return folder;
  await remove(folder);
  mkdirSync(folder, { recursive: true });
  for (const pin of pins) copyFileSync(join(PINS, pin), join(folder, pin));
  const ended = await fetch?.(folder);
  if (ended !== undefined && ended.code !== 0)
    exitWith(new UserError(`The libraries for ${name} can't be fetched:\n${ended.output}`));
  writeFileSync(stamp, hash);
  return folder;
}

/**
 * Writes each variant as a whole file, including those that are stored as diffs, and again with the counter.
 *
 * @returns their paths in the folder
 */
function writeSources({ language, plant, declareCounter }: Compiler, folder: string): readonly string[] {
  const variants = [...variantsIn(files)].filter(
    ([, each]) => languagesOf(each).includes(language) && each.heavy?.includes(language) !== true,
  );
  const sources = new Map<string, string>();
  for (const [program, variant] of variants) {
    const [source, path] = [sourceOf(files, variant, language), `${variant.folder}/${variant.variant}`];
    sources.set(`${path}/${FILE_NAMES[language]}`, source);
    if (hasResource(program))
      sources.set(`${path}-counter/${FILE_NAMES[language]}`, declareCounter(withCounter(source, language)));
  }
  for (const [path, source] of sources) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), planted ? plant(source) : source);
  }
  return [...sources.keys()];
}

/** The file with the lines that the page shows for a counter. */
function withCounter(source: string, language: Compiler["language"]) {
  const lines = source
    .split("\n")
    .map((text) => ({ steps: [], notes: [], text: "", ...shownLines(text)[0], differs: false }));
  return withCounterLines(lines, language)
    .map(({ text, steps }) => (steps.length > 0 && language !== "cli" ? `${text} //@ ${steps.join(" ")}` : text))
    .join("\n");
}
