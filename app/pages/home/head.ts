/**
 * Runs in the head of index.html. A browser makes only six requests at once, so this script makes them in the order in
 * which they are needed: the still and the styles, then the scripts, and then the engine.
 */
import { currentTheme } from "../../shared/ui/theme.ts";
import { parseParams } from "../../shared/url/location.ts";
import { isHomeUrl, routeOf } from "../../shared/url/site.ts";
import { loadRun } from "../sandbox/saved-runs.ts";
import { showOpening } from "../story/opening.ts";
import { firstNameInUrl } from "./first/name.ts";
import { type FirstName, sandboxRoute } from "./first/route.ts";
import { isSheet, preload, preloadLast } from "../../shared/url/preload.ts";
import { loadStill, type Stills } from "./still/load.ts";

interface RouteFiles {
  /** The scripts and styles of its first picture, without those of every route. */
  readonly files: readonly string[];
  /** What its opening needs in order to move. */
  readonly engine?: readonly string[];
  readonly stills?: Stills;
}

/** Written by `scripts/build/preloads.ts`. */
export interface HeadData {
  /** The scripts of every route. */
  readonly scripts: readonly string[];
  readonly lessons: {
    /** In reading order. `stage` has indexes in `files`, and `engine` is the name of a file in `engines/`. */
    readonly byId: Readonly<
      Record<string, { readonly stage: readonly number[]; readonly engine?: string | undefined }>
    >;
    readonly files: readonly string[];
    /** The query of the URLs of replays and engines. */
    readonly query: string;
  };
  readonly routes: Readonly<Record<FirstName | "home" | "story", RouteFiles>>;
}

const SLOTS = { raft: "raft", etcd: "etcd", "etcd-stack": "etcd", locks: "labs" } as const;

/** A history entry that has been visited may continue a run of its own, and a sandbox continues the tab's last run. */
function startsAtOpening(): boolean {
  const first = firstNameInUrl();
  return history.state === null && (first === undefined ? isHomeUrl() : loadRun(SLOTS[first]) === null);
}

const { scripts, lessons, routes }: HeadData = JSON.parse(document.querySelector("#files")?.textContent ?? "");
const query = parseParams(location.search);
const route = isHomeUrl() ? "home" : query.has("story") ? "story" : sandboxRoute(query);
const { files = [], engine = [], stills } = route === undefined ? {} : routes[route];
const sheets = files.filter(isSheet);
const opened = route === "story" ? routeOf(query, Object.keys(lessons.byId), undefined) : undefined;
const isOpening = startsAtOpening();

// The first paint comes before the page's scripts, and must not have the other theme.
currentTheme();
// Without its still, the page shows only the site's name until its scripts arrive.
if (isOpening && stills !== undefined) loadStill(stills, sheets).catch(() => null);
if (opened?.page === "story") showOpening("./", opened.id);
for (const sheet of sheets) preload(sheet);
for (const file of [...scripts, ...files.filter((one) => !isSheet(one))]) preload(file);
const lesson = opened?.page === "story" ? lessons.byId[opened.id] : undefined;
if (opened?.page === "story") preload(`./replays/${opened.id}.js${lessons.query}`);
for (const index of lesson?.stage ?? []) preload(lessons.files[index] ?? "");
if (lesson?.engine !== undefined) preloadLast([`./engines/${lesson.engine}.js${lessons.query}`]);
else if (isOpening) preloadLast(engine);
