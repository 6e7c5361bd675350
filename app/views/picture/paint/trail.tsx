import { useLeaving } from "./motion.ts";
import { Marks, Stroke } from "./paint.tsx";
import css from "./picture.module.css";
import type { Scene } from "../scene.ts";
import { Sheet } from "./sheet.tsx";
import { boxStyle, flag } from "./style.ts";

/** The lines run under the cells and discs. A trail that has ended fades. */
export function TrailLines({ scene: { faces, layout } }: { readonly scene: Scene }) {
  const { trail } = faces.raft;
  const current = trail === null ? [] : [{ ...trail, id: `${trail.chain} ${trail.marks.length}` }];
  const [ended, forget] = useLeaving(current, ({ chain }) => chain !== trail?.chain);
  return [...ended, ...current].map((one) => (
    <div
      key={one.chain}
      className={css["trail"]}
      data-trail=""
      data-leaving={flag(ended.includes(one))}
      onAnimationEnd={({ target, currentTarget }) => target === currentTarget && forget(one)}
    >
      <Sheet room={layout}>
        {one.marks.map((line, i) => (
          <Stroke key={i} line={line} />
        ))}
      </Sheet>
    </div>
  ));
}

export function TrailNumbers({ scene: { faces, chain } }: { readonly scene: Scene }) {
  return faces.numbers.map(({ n, box, marks }) => (
    <div key={`${chain?.id} ${n}`} className={css["number"]} style={boxStyle(box)} data-step-number={n} aria-hidden>
      <Marks of={marks} within={box} />
    </div>
  ));
}
