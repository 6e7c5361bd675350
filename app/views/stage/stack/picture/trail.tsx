import { pathData } from "./geometry.ts";
import type { Layout } from "./layout.ts";
import { useLeaving } from "./motion.ts";
import { Arrowhead, Sheet } from "./sheet.tsx";
import { flag, pointStyle } from "./style.ts";
import type { Trail } from "./trail-model.ts";
import css from "./trail.module.css";

/** The lines run under the cells and discs. A trail that has ended fades. */
export function TrailLines({ trail, layout }: { readonly trail: Trail | null; readonly layout: Layout }) {
  const current = trail === null ? [] : [{ ...trail, id: `${trail.id} ${trail.lines.length}`, chain: trail.id }];
  const [ended, forget] = useLeaving(current, ({ chain }) => chain !== trail?.id);
  return [...ended, ...current].map((one) => (
    <div
      key={one.chain}
      className={css["lines"]}
      data-trail=""
      data-thin={flag(layout.radius < 34)}
      data-leaving={flag(ended.includes(one))}
      onAnimationEnd={({ target, currentTarget }) => target === currentTarget && forget(one)}
    >
      <Sheet room={layout}>
        {one.lines.map(({ id, path, arrows, strength, hasChannel }) => (
          <g key={id} data-strength={strength}>
            {hasChannel && <path d={pathData(path)} className={css["channel"]} />}
            <path d={pathData(path)} />
            {arrows.map((at) => (
              <Arrowhead key={at} path={path} at={at} />
            ))}
          </g>
        ))}
      </Sheet>
    </div>
  ));
}

export function TrailNumbers({ trail }: { readonly trail: Trail | null }) {
  return trail?.numbers.map(({ n, isFailed, ...point }) => (
    <b
      key={`${trail.id} ${n}`}
      className={css["number"]}
      style={pointStyle(point)}
      data-step-number={n}
      data-failed={flag(isFailed)}
      aria-hidden
    >
      {n}
    </b>
  ));
}
