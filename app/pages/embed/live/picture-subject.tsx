import { lazyPanel } from "../../../views/boundary/lazy-panel.tsx";
import type { FrameProps } from "../../../views/live/stack/frame/headline-row.tsx";
import { PictureView } from "../../../views/live/stack/frame/view.tsx";
import { canType } from "../options.ts";
import { useFrame } from "../state.ts";

const EtcdStack = lazyPanel(() => import("../../../views/live/stack/etcd/live-etcd.tsx"));

export default function PictureSubject(frame: FrameProps) {
  const typing = useFrame(({ options }) => (canType(options) ? "allowed" : "none"));
  return <PictureView {...frame} {...{ typing, EtcdStack }} />;
}
