import { majorityOf, partitionsOf } from "../../../../../engine/replay.ts";
import { useMessages } from "../../../../i18n/store.ts";
import { useReplayFrame } from "../../../../playback/replay/use.ts";
import type { Ring } from "../ring.ts";
import { CLUSTER_MESSAGES } from "./messages.ts";
import css from "./sides.module.css";

/** The width of a side's background, relative to a server. */
const BACKGROUND_SCALE = 1.16;

/** During a partition, draws a background behind each side, labelled with whether it has a quorum. */
export function Sides({ ring }: { readonly ring: Ring }) {
  const strings = useMessages(CLUSTER_MESSAGES);
  const { replay, at } = useReplayFrame();
  const sides = partitionsOf(replay, at).map((side) => side.toSorted((a, b) => a.place - b.place));
  if (sides.length < 2) return null;
  const grounds = sides.map((side) => {
    const running = side.filter(({ liveness }) => liveness === "running").length;
    const points = side.map(({ id }) => ring.placeOf(id)).map(({ x, y }) => `${x} ${y}`);
    const x = side.reduce((sum, { id }) => sum + ring.placeOf(id).x, 0) / side.length;
    // Labels stand below the ring. A side without a server down there is labelled in an upper corner.
    const isHigh = side.every(({ id }) => ring.placeOf(id).y < ring.middle);
    const corner = isHigh ? (x < ring.placeOf(replay.servers[0]?.id ?? "").x - 1 ? "left" : "right") : undefined;
    return { path: `M${points.join("L")}Z`, x, corner, running, decides: running >= majorityOf(replay) };
  });
  return (
    <>
      <svg className={css["grounds"]} strokeWidth={2 * BACKGROUND_SCALE * ring.radius} aria-hidden>
        {grounds.map(({ path, decides }) => (
          <path key={path} d={path} data-decides={decides} />
        ))}
      </svg>
      <p className={css["says"]}>
        {grounds
          .filter(({ running }) => running > 0)
          .slice(0, 2)
          .toSorted((a, b) => a.x - b.x)
          .map(({ path, corner, running, decides }) => (
            <b key={path} data-decides={decides} data-corner={corner}>
              {strings.side(running, replay.servers.length, decides)}
            </b>
          ))}
      </p>
    </>
  );
}
