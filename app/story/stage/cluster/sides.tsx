import { majorityOf, sidesOf } from "../../../../engine/telling.ts";
import { useMoment } from "../../use.ts";
import { useWords } from "../../words.ts";
import type { Ring } from "../ring.ts";
import css from "./sides.module.css";

/** A ground is so much wider than a server. */
const GROUND = 1.16;

/** While the network is split, each side stands on a ground of its own, which says whether it can decide. */
export function Sides({ ring }: { readonly ring: Ring }) {
  const words = useWords();
  const { film, at } = useMoment();
  const sides = sidesOf(film, at).map((side) => side.toSorted((a, b) => a.place - b.place));
  if (sides.length < 2) return null;
  const grounds = sides.map((side) => {
    const running = side.filter(({ liveness }) => liveness === "running").length;
    const points = side.map(({ id }) => ring.placeOf(id)).map(({ x, y }) => `${x} ${y}`);
    return { path: `M${points.join("L")}Z`, running, decides: running >= majorityOf(film) };
  });
  return (
    <>
      <svg className={css["grounds"]} strokeWidth={2 * GROUND * ring.radius} aria-hidden>
        {grounds.map(({ path, decides }) => (
          <path key={path} d={path} data-decides={decides} />
        ))}
      </svg>
      <p className={css["says"]}>
        {grounds
          .filter(({ running }) => running > 0)
          .slice(0, 2)
          .map(({ path, running, decides }) => (
            <b key={path} data-decides={decides}>
              {words.cluster.side(running, film.servers.length, decides)}
            </b>
          ))}
      </p>
    </>
  );
}
