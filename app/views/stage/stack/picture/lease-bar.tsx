import type { Micros } from "../../../../../engine/index.ts";
import { levelOf } from "../key-model.ts";
import { useClocked } from "./motion.ts";
import type { LeaseFace } from "./store-face.ts";
import css from "./store.module.css";
import { flag } from "./style.ts";

/** A lease with less than this part left is drawn as a warning. */
const LOW_LEVEL = 0.45;

const DRAIN: readonly Keyframe[] = [{ transform: "translateX(0)" }, { transform: "translateX(-100%)" }];

export function LeaseBar({ face: { lease, draining }, at }: { readonly face: LeaseFace; readonly at: Micros }) {
  const fill = useClocked<HTMLElement>(draining, DRAIN);
  const level = levelOf(lease, at);
  const state = lease === null ? "none" : level === 0 ? "expired" : draining === null ? "untimed" : "timed";
  return (
    <i className={css["bar"]} data-lease={state} data-low={flag(level < LOW_LEVEL)}>
      <i ref={fill} style={{ transform: `translateX(${((level - 1) * 100).toFixed(1)}%)` }} />
    </i>
  );
}
