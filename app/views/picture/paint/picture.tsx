/** The whole stack as one picture: the clients, the members with their logs, and one member's store. */
import { type ReactNode, use, useLayoutEffect, useRef } from "react";
import { Cards } from "./cards.tsx";
import type { PictureProps } from "./controls.ts";
import { Breaks, Faults, Links } from "./links.tsx";
import { Logs } from "./logs.tsx";
import { Members } from "./members.tsx";
import { HasAppeared, MotionContext } from "./motion.ts";
import { Marks } from "./paint.tsx";
import css from "./picture.module.css";
import { Store } from "./store.tsx";
import { flag, sizeStyle } from "./style.ts";
import { TrailLines, TrailNumbers } from "./trail.tsx";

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
  const { layout, faces } = scene;
  return (
    <div
      className={css["picture"]}
      style={sizeStyle(layout)}
      data-picture=""
      data-moving={flag(use(MotionContext) !== null)}
    >
      {clients ?? (faces.clients && <Cards {...props} face={faces.clients} />)}
      <section
        className={css["raft"]}
        aria-label={scene.model.lanes.title[0]}
        data-panel="log"
        inert={scene.isRaftCovered}
      >
        <div className={css["lanes"]}>
          <Marks of={faces.raft.lanes.marks} />
        </div>
        <Links {...props} />
        <Marks of={faces.raft.origins.marks} />
        <TrailLines scene={scene} />
        <Members {...props} />
        <Logs {...props} />
        <Breaks {...props} />
      </section>
      {store ?? (faces.store && <Store {...props} face={faces.store} />)}
      <Faults scene={scene} />
      <TrailNumbers scene={scene} />
      {children}
    </div>
  );
}
