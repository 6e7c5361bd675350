/** The layout of a run without lock clients in an article, on a phone or on a slide. Each member heads its log. */
import type { ReactNode } from "react";
import { isNarrow } from "../stage/stack/layout.ts";
import { useRoom } from "../stage/stack/use-room.ts";
import { CrashButton, PartitionButton } from "./fault-buttons.tsx";
import { StackHeadline } from "./headline.tsx";
import { LogLayer } from "./log-layer.tsx";
import { More } from "./more.tsx";
import css from "./stack.module.css";
import { StoreLayer } from "./store-layer.tsx";
import { useLayers } from "./use-layers.ts";

/** From this width in rem, every step has its words, and an entry's stages have a line. */
const ROOMY = 56;

interface Props {
  /** Stands above the store. */
  readonly top: ReactNode;
  /** The page's own item under "More controls". */
  readonly more?: ReactNode;
}

export default function CompactStack({ top, more }: Props) {
  const [measure, { width }] = useRoom();
  return (
    <div className={css["compact"]}>
      <div ref={measure} className={css["column"]} data-narrow={isNarrow(width) ? "" : undefined}>
        <StackHeadline hasAllWords={width >= ROOMY} />
        <Layers top={top} hasStages={width >= ROOMY} />
        <div className={css["tools"]} data-control="">
          <CrashButton />
          <PartitionButton />
          {more && <More>{more}</More>}
        </div>
      </div>
    </div>
  );
}

function Layers({ top, hasStages }: { readonly top: ReactNode; readonly hasStages: boolean }) {
  const layers = useLayers();
  if (layers === null) return null;
  return (
    <>
      <div className={css["stores"]}>
        {top && <div className={css["top"]}>{top}</div>}
        <StoreLayer {...layers} />
      </div>
      <LogLayer {...layers} hasHeads hasStages={hasStages} />
    </>
  );
}
