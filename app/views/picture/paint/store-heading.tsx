import type { ReactNode } from "react";
import type { PictureProps } from "./controls.ts";
import type { StatusFace } from "../faces/store-status.ts";
import type { Box } from "../marks/geometry.ts";
import { cssOf, type Mark } from "../marks/marks.ts";
import { Marks } from "./paint.tsx";
import css from "./picture.module.css";
import { boxStyle } from "./style.ts";

interface Props extends PictureProps {
  readonly marks: readonly Mark[];
  readonly status: StatusFace;
  /** The place of a live run's tools, which end with the menu of members. */
  readonly menus: Box;
  readonly tools?: ReactNode;
}

export function StoreHeading({ controls, marks, status, menus, tools }: Props) {
  return (
    <>
      <div className={css["heading"]}>
        <Marks of={[...marks, ...status.marks]} />
      </div>
      {controls && (
        <div className={css["menus"]} style={boxStyle(menus)}>
          {tools}
          <span style={{ marginLeft: "auto", color: cssOf(status.paint) }}>{controls.storeHead(status.text)}</span>
        </div>
      )}
    </>
  );
}
