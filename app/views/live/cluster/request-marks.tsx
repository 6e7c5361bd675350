/** Shows the numbered scenes of the console's request on the stage, while that request is in progress. */
import type { RunScene } from "../../../../engine/index.ts";
import { isOver, requestScenes } from "../../../playback/store/request-scenes.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { useView } from "../../../playback/live/use.ts";
import { lane, type Point, type StageLayout } from "./geometry.ts";
import css from "./stage.module.css";

/** A request counts as in progress until its response has had time to arrive. */
function isUnderWay({ scenes, at, network }: Mirror): boolean {
  const scenesOfRequest = requestScenes(scenes);
  return !isOver(scenesOfRequest) || at <= (scenesOfRequest.at(-1)?.at ?? 0) + network.latencyMax;
}

export default function RequestMarks({ layout }: { readonly layout: StageLayout }) {
  const scenesOfRequest = requestScenes(useView(({ scenes }) => scenes));
  if (!useView(isUnderWay)) return null;
  return scenesOfRequest.map((scene) => {
    const place = placeOf(scene, scenesOfRequest[0]?.process ?? "", layout);
    return place === null ? null : (
      <g
        key={scene.n}
        className={css["scene"]}
        data-now={scene === scenesOfRequest.at(-1) ? "" : undefined}
        transform={`translate(${place.x} ${place.y}) scale(${layout.scale})`}
        aria-hidden
      >
        <circle r={11} />
        <text>{scene.n}</text>
      </g>
    );
  });
}

function placeOf({ what, process, figures }: RunScene, client: string, { places, scale }: StageLayout): Point | null {
  const isInside = /proposed|committed|confirmed/.test(what);
  const [member, asker] = [places.get(String(isInside ? process : figures["member"])), places.get(client)];
  if (member === undefined) return null;
  const side = what === "call-sent" || what === "call-proposed" ? -1 : 1;
  const far = member.rim + 12 * scale;
  if (isInside) return { x: member.x + side * far * 0.7, y: member.y - far * 0.7 };
  if (asker === undefined) return { x: member.x + side * far, y: member.y };
  return lane({ ...asker, rim: asker.rim + 24 * scale }, member, side * 16 * scale).a;
}
