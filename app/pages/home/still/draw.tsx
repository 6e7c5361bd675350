/** Draws the home page's opening moment at build time. `show.ts` puts it on the page until the scripts have arrived. */
import { renderToStaticMarkup } from "react-dom/server";
import { present } from "../../../../engine/index.ts";
import { paintFaces } from "../../../features/export/draw/stack/paint.ts";
import { type DrawStyle, drawStyleOf } from "../../../features/export/draw/style.ts";
import { IMAGE_RULER } from "../../../features/export/draw/text.ts";
import { stackHead } from "../../../features/export/headline.ts";
import { languageOf } from "../../../i18n/language.ts";
import type { Opening } from "../../../playback/live/opening.ts";
import { tag } from "../../../shared/draw/svg.ts";
import { applyDelta, EMPTY_MIRROR } from "../../../shared/view/mirror.ts";
import { HEADER_MESSAGES } from "../../../views/header/messages.ts";
import { SiteHeader } from "../../../views/header/site-header.tsx";
import { FRAME_MESSAGES } from "../../../views/live/sandbox/messages.ts";
import { etcdStack } from "../../../views/stage/stack/etcd/stack.ts";
import { layoutOf, type Room } from "../../../views/stage/stack/picture/layout.ts";
import { type Scene, sceneOf } from "../../../views/stage/stack/picture/scene.ts";
import { countsOf } from "../../../views/stage/stack/picture/scene-content.ts";
import { placeIn } from "./room.ts";

/** Two phones, two laptops and a desktop. Each pair differs in the number of entries that its logs show. */
const WINDOWS: readonly Room[] = [
  { width: 360, height: 700 },
  { width: 400, height: 740 },
  { width: 1_280, height: 750 },
  { width: 1_366, height: 660 },
  { width: 1_536, height: 780 },
];

/** The colours are the page's own, so one drawing serves both themes. The opening has only one term. */
const STYLE: DrawStyle = { ...drawStyleOf({ lang: "en", theme: "light" }), rgbOf: (color) => color };

function sceneIn(window: Room, { update }: Opening): Scene {
  const language = languageOf("en");
  const view = applyDelta(EMPTY_MIRROR, update.delta);
  const lab = present(view.lab, "a lock");
  const model = etcdStack(view, language);
  const layout = layoutOf(placeIn(window).room, countsOf(view, lab, model));
  return sceneOf({ view, model, layout, language, ruler: IMAGE_RULER }, lab, { chain: null, hops: [] });
}

/** Only the live picture has the attributes by which scripts and tests find its parts. */
function drawingOf(scene: Scene): string {
  const { width, height, log } = scene.layout;
  const frame = { viewBox: `0 0 ${width} ${height}`, preserveAspectRatio: "none", "aria-hidden": "true" };
  return tag("svg", { ...frame, "data-columns": log.columns }, paintFaces(STYLE, scene.faces))
    .replaceAll(" data-member=", " data-crashes=")
    .replaceAll(/ data-(?:card|key|log|glyph)="[^"]*"/g, "");
}

export function stillTemplate(opening: Opening): string {
  const scenes = WINDOWS.map((window) => sceneIn(window, opening));
  return renderToStaticMarkup(
    <template id="still">
      <div className="still" data-term="">
        <SiteHeader word={(key) => HEADER_MESSAGES.en[key]} urlOf={(path) => `./${path}`} language={null} />
        <b>{stackHead({ scene: present(scenes[0], "a scene"), incident: null }).title}</b>
        {/* The exporter escapes its texts. */}
        <div dangerouslySetInnerHTML={{ __html: scenes.map(drawingOf).join("") }} />
        <p role="status">{FRAME_MESSAGES.en.loading}</p>
      </div>
    </template>,
  );
}
