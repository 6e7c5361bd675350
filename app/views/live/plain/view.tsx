/** A view without the picture: its headline, and its drawing beside its code or its console. */
import type { ComponentType, ReactNode } from "react";
import { useRunState } from "../../../playback/live/use.ts";
import { useMedia } from "../../../shared/ui/use-media.ts";
import { lazyPanel } from "../../boundary/lazy-panel.tsx";
import { flag, rem } from "../../picture/paint/style.ts";
import type { FrameProps } from "../stack/frame/headline-row.tsx";
import css from "./view.module.css";

const LatestEvents = lazyPanel(() => import("../panels/latest-events.tsx"));

export interface PlainParts {
  readonly Headline: ComponentType<FrameProps>;
  /** On a phone, `order` places its items around the drawing, which has 2. */
  readonly side: ReactNode;
  readonly drawing: ReactNode;
  /** The side is an editor, which takes half the width and the whole height. */
  readonly isWide?: boolean;
}

const GAP = 24;

export function PlainView({ Headline, side, drawing, isWide = false, ...frame }: PlainParts & FrameProps) {
  const isBesideEditor = !useMedia("(width < 56rem)") && isWide;
  // Auto speed slows down for an event, so its description must be in sight.
  const isNarrated = useRunState(({ speed }) => speed === "auto");
  return (
    <div className={css["view"]} style={{ "--gap": rem(GAP) }} data-wide={flag(isWide)}>
      <div className={css["headline"]} style={{ height: rem(frame.measures.head) }}>
        <Headline {...frame} width={isBesideEditor ? (frame.width - GAP) / 2 : frame.width} />
      </div>
      <div className={css["side"]}>{side}</div>
      <div className={css["stage"]}>
        <div className={css["drawing"]}>{drawing}</div>
        {isNarrated && <LatestEvents showsRaft={false} />}
      </div>
    </div>
  );
}
