/** The frame of every live page and embed: a view with its headline, above the bar. */
import type { ReactNode } from "react";
import { rem } from "../../../picture/paint/style.ts";
import { useRoom } from "../../../picture/paint/use-room.ts";
import { StagedRow } from "../../panels/notices.tsx";
import { Bar, type BarParts } from "./bar.tsx";
import type { Aside, FrameProps } from "./headline-row.tsx";
import { inPixels, measuresFor } from "./measures.ts";
import css from "./view.module.css";

interface Props extends BarParts {
  /** Stands at the headline's right. */
  readonly aside?: Aside | null;
  readonly children: (frame: FrameProps) => ReactNode;
}

export function LiveFrame({ aside = null, children, ...parts }: Props) {
  const [measure, all] = useRoom();
  const room = inPixels(all);
  const measures = measuresFor(room);
  return (
    <div ref={measure} className={css["view"]} style={{ "--margin": rem(measures.margin) }} data-kind={measures.kind}>
      {room.width > 0 && (
        <>
          {children({ measures, width: room.width - 2 * measures.margin, aside, canAct: parts.canAct ?? true })}
          <StagedRow />
          <Bar {...parts} measures={measures} width={room.width} />
        </>
      )}
    </div>
  );
}
