/** The whole stack as one picture: the clients, the members with their logs, and one member's store. */
import { type ReactNode, use, useLayoutEffect, useRef } from "react";
import { bracketOf } from "./bracket.ts";
import { Cards } from "./cards.tsx";
import type { PictureProps } from "./controls.ts";
import { Breaks, Links } from "./links.tsx";
import { Logs } from "./logs.tsx";
import { Lanes, Members } from "./members.tsx";
import { PICTURE_MESSAGES } from "./messages.ts";
import { HasAppeared, MotionContext } from "./motion.ts";
import css from "./picture.module.css";
import { Store } from "./store.tsx";
import { hasRoomBesideLogs } from "./routes.ts";
import { flag, sizeStyle } from "./style.ts";
import { TrailLines, TrailNumbers } from "./trail.tsx";
import { trailOf } from "./trail-model.ts";

export interface PictureParts {
  /** Take the places of a lock's cards and of its queue. */
  readonly clients?: ReactNode;
  readonly store?: ReactNode;
  /** What lies over the picture, such as its tokens. */
  readonly children?: ReactNode;
}

export function Picture(props: PictureProps & PictureParts) {
  const hasAppeared = useRef(false);
  // The parts' own effects run first.
  useLayoutEffect(() => void (hasAppeared.current = true), []);
  return (
    <HasAppeared value={hasAppeared}>
      <Parts {...props} />
    </HasAppeared>
  );
}

function Parts({ clients, store, children, ...props }: PictureProps & PictureParts) {
  const { scene } = props;
  const { layout, isRaftFaded, language } = scene;
  const trail = trailOf(scene, bracketOf(scene)?.label);
  return (
    <div
      className={css["picture"]}
      style={sizeStyle(layout)}
      data-picture=""
      data-moving={flag(use(MotionContext) !== null)}
      data-phone={flag(layout.isPhone)}
    >
      {clients ?? <Cards {...props} />}
      <section
        className={css["raft"]}
        aria-label={PICTURE_MESSAGES[language.lang].raft}
        data-panel="log"
        data-faded={flag(isRaftFaded || scene.isRaftCovered)}
        data-keeps-logs={flag(clients === undefined ? hasRoomBesideLogs(layout) : layout.isSide)}
        inert={scene.isRaftCovered}
      >
        <Lanes scene={scene} />
        <Links {...props} />
        <TrailLines trail={trail} layout={layout} />
        <Members {...props} />
        <Logs {...props} />
        <Breaks {...props} />
      </section>
      {store ?? <Store {...props} />}
      <TrailNumbers trail={trail} />
      {children}
    </div>
  );
}
