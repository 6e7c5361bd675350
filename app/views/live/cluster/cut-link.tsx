import type { Point } from "./geometry.ts";
import css from "./stage.module.css";

interface Props {
  readonly a: Point;
  readonly b: Point;
  readonly scale: number;
  /** The direction that still works: `forth` is from `a` to `b`. */
  readonly open: "forth" | "back" | null;
  readonly crossed: boolean;
}

export default function CutLink({ a, b, scale, open, crossed }: Props) {
  const at = (t: number): Point => ({ x: a.x + (b.x - a.x) * t, y: a.y + (b.y - a.y) * t });
  const mid = at(0.5);
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const turn = (Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI;
  const r = 4 * scale;
  const cross = `M${-r} ${-r} ${r} ${r}M${r} ${-r} ${-r} ${r}`;
  if (open !== null) {
    // An arrow shows the working direction, and a cross marks the side that cannot send.
    const near = Math.min(0.3, (18 * scale) / length);
    const mute = at(open === "forth" ? 1 - near : near);
    return (
      <>
        <line className={css["link"]} x1={a.x} y1={a.y} x2={b.x} y2={b.y} />
        <path
          className={css["way"]}
          transform={`translate(${mid.x} ${mid.y}) rotate(${open === "forth" ? turn : turn + 180})`}
          d={`M${-r} ${-r}L${r} 0 ${-r} ${r}`}
        />
        <path className={css["cross"]} transform={`translate(${mute.x} ${mute.y})`} d={cross} />
      </>
    );
  }
  // A link that is cut both ways is drawn as two stubs.
  const stub = Math.min(0.36, (20 * scale) / length);
  const [p, q] = [at(stub), at(1 - stub)];
  return (
    <>
      <line className={css["link"]} x1={a.x} y1={a.y} x2={p.x} y2={p.y} />
      <line className={css["link"]} x1={q.x} y1={q.y} x2={b.x} y2={b.y} />
      {[p, q].map((end) => (
        <path
          key={`${end.x} ${end.y}`}
          className={css["cross"]}
          transform={`translate(${end.x} ${end.y}) rotate(${turn})`}
          d={`M0 ${-r}V${r}`}
        />
      ))}
      {crossed ? <path className={css["cross"]} transform={`translate(${mid.x} ${mid.y})`} d={cross} /> : null}
    </>
  );
}
