/** Writes the stills of the live pages. Each is the built page's own markup, so the two cannot differ. */
import { once } from "node:events";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { deflateRawSync } from "node:zlib";
import type { HeadData } from "../../../app/pages/home/head.ts";
import { sliced, stillPath } from "../../../app/pages/home/still/file.ts";
import type { Stills } from "../../../app/pages/home/still/load.ts";
import { placeIn } from "../../../app/pages/home/still/room.ts";
import { differsOnlyInLengths, makeStretchy } from "../../../app/pages/home/still/stretch.ts";
import { nearestWindow } from "../../../app/pages/home/still/windows.ts";
import { CLEARANCE } from "../../../app/views/live/stack/frame/measures.ts";
import type { Room } from "../../../app/views/picture/scene/layout.ts";
import { readJson, readText, write } from "../../lib/files.ts";
import type { Job } from "../targets.ts";
import type { Screen } from "./browser.ts";
import type { Visit } from "./page.ts";

type Draw = (window: Room) => Promise<string>;

const QUERIES = { home: "", raft: "&sandbox=raft", "etcd-stack": "&sandbox=etcd&stack" };
const LANGS = ["en", "zh-CN"] as const;
const FONTS = ["narrow", "wide"] as const;

/** The distances at which a window's neighbours are tried, until two of them have the same words. */
const STEPS = [12, -12, 5, -5, 2, -2, 1, -1];

/** @param only the browser windows that need a still, if not all do */
export async function buildStills({ files, folderOf }: Job, only?: readonly Room[]) {
  const { routes }: HeadData = readJson(folderOf("app"), "head.json");
  const site = join(folderOf("app"), "files");
  const named = [...new Set(readText(site, "index.html").match(/(?<=(?:src|href)="\.\/)assets\/[^"]+/g))];
  const entry = named.find((file) => file.endsWith(".js")) ?? "";
  const pages = Object.values(routes).flatMap(({ files: own, stills }) => {
    if (stills === undefined) return [];
    const sheets = [...named, ...own].filter((file) => file.endsWith(".css"));
    const windows = only?.flatMap((one) => nearestWindow(stills.name, stills.windows, one) ?? []) ?? stills.windows;
    if (windows.length === 0) return [];
    return LANGS.map((lang) => drawPage({ site, entry, sheets }, { ...stills, windows: [...new Set(windows)] }, lang));
  });
  for (const [path, moments] of (await Promise.all(pages)).flat()) {
    const packed = deflateRawSync(JSON.stringify(sliced(moments)), { level: 9 });
    write(join(files, path), `export default "${packed.toString("base64")}";`);
  }
}

async function drawPage(
  built: Pick<Visit, "site" | "entry" | "sheets">,
  { version, name, windows }: Stills,
  lang: (typeof LANGS)[number],
): Promise<[path: string, moments: string[]][]> {
  const keys = FONTS.flatMap((font) => windows.map((window) => ({ version, name, lang, font, window })));
  const screen = screenOf(windows[0] as Room, "narrow");
  const workerData = { ...built, query: `?lang=${lang}${QUERIES[name]}`, screen };
  const worker = new Worker(new URL("page.ts", import.meta.url), { workerData, execArgv: [] });
  const stills = new Map<string, string[]>();
  for (const isCrashed of name === "home" ? [false, true] : [false])
    for (const key of keys) {
      const markup = await stretchyAt(key.window, async (window) => {
        worker.postMessage({ screen: screenOf(window, key.font), isCrashed });
        return (await once(worker, "message"))[0];
      });
      stills.set(stillPath(key), [...(stills.get(stillPath(key)) ?? []), markup]);
    }
  await worker.terminate();
  return [...stills];
}

function screenOf(window: Room, font: (typeof FONTS)[number]): Screen {
  const { isNarrow, frame, room } = placeIn(window);
  return { isNarrow, frame, room: { ...room, height: room.height + CLEARANCE }, font };
}

async function stretchyAt(window: Room, draw: Draw, attempts = 3): Promise<string> {
  const markup = await draw(window);
  async function neighboursAlong(direction: keyof Room) {
    const neighbours = [];
    for (const step of STEPS) {
      const other = await draw({ ...window, [direction]: window[direction] + step });
      if (differsOnlyInLengths(markup, other)) neighbours.push({ step, markup: other });
      if (neighbours.length === 2) break;
    }
    return neighbours;
  }
  const wider = await neighboursAlong("width");
  const higher = await neighboursAlong("height");
  if (wider.length > 0 && higher.length > 0) return makeStretchy(markup, wider, higher);
  // On an overloaded machine, a drawing can differ from a later one of the same window, and then matches no neighbour.
  if (attempts > 1 && (await draw(window)) !== markup) return await stretchyAt(window, draw, attempts - 1);
  throw new Error(
    `At ${window.width} by ${window.height}, every other ${wider.length === 0 ? "width" : "height"} changes more ` +
      "than the page's lengths. If an attribute holds a length, add it to GEOMETRY in stretch.ts.",
  );
}
