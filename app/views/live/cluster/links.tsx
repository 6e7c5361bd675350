import { memo } from "react";
import { useShallow } from "zustand/react/shallow";
import { isDown, linkKey, type ProcessId } from "../../../../engine/index.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { memberIds } from "../../../shared/view/facts.ts";
import { waitOf } from "../../stage/waits/waits.ts";
import { useView } from "../../../playback/live/use.ts";
import { lane, type NodePosition, type Pair, pairsOf, type StageLayout } from "./geometry.ts";
import css from "./stage.module.css";
import { lazyPanel } from "../../boundary/lazy-panel.tsx";

const downMembers = (view: Mirror): ProcessId[] =>
  view.memberIds.filter((id) => isDown(view.members.get(id)?.liveness));

/** Each connected client's member. */
const connectionsIn = (view: Mirror): Map<ProcessId, ProcessId> =>
  new Map(
    [...view.clients].flatMap(([id, client]) => {
      const member = client.member ?? waitOf(view, id)?.member ?? null;
      return member === null ? [] : [[id, member]];
    }),
  );

/** Loaded on demand, because a run starts with healthy links. */
const CutLink = lazyPanel(() => import("./cut-link.tsx"));
const SlowMarks = lazyPanel(() => import("./slow-marks.tsx"));

const CROSSED_MAX = 12;

interface Props {
  readonly layout: StageLayout;
  readonly marked: readonly Pair[];
}

export const Links = memo(function Links({ layout, marked }: Props) {
  const ids = useView(memberIds);
  const cuts = useView((view) => view.cuts);
  const down = useView(useShallow(downMembers));
  const connections = useView(useShallow(connectionsIn));
  const anySlow = useView(({ slow }) => slow.disks.length + slow.links.length > 0);
  return (
    <g>
      {pairsOf(ids).map(({ a, b }) => {
        const from = layout.places.get(a);
        const to = layout.places.get(b);
        const isMarked = marked.some((pair) => pair.a === a && pair.b === b);
        // Links across a partition are not drawn, because the gap between its sides shows them.
        const isAcross = layout.grounds.some((ground) => ground.ids.includes(a) !== ground.ids.includes(b));
        if (from === undefined || to === undefined || (isAcross && !isMarked)) return null;
        return (
          <Link
            key={`${a} ${b}`}
            {...{ from, to, scale: layout.scale }}
            forth={!cuts.has(linkKey({ from: a as ProcessId, to: b as ProcessId }))}
            back={!cuts.has(linkKey({ from: b as ProcessId, to: a as ProcessId }))}
            down={down.some((id) => id === a || id === b)}
            crossed={cuts.size <= CROSSED_MAX}
            marked={isMarked}
          />
        );
      })}
      {[...connections].map(([client, member]) => {
        const from = layout.places.get(client);
        const to = layout.places.get(member);
        if (from === undefined || to === undefined) return null;
        const { a, b } = lane(from, to, 0);
        return <line key={client} className={css["connection"]} x1={a.x} y1={a.y} x2={b.x} y2={b.y} />;
      })}
      {anySlow ? <SlowMarks layout={layout} /> : null}
    </g>
  );
});

interface LinkProps {
  readonly from: NodePosition;
  readonly to: NodePosition;
  readonly scale: number;
  readonly forth: boolean;
  readonly back: boolean;
  readonly down: boolean;
  readonly marked: boolean;
  readonly crossed: boolean;
}

const Link = memo(function Link({ from, to, scale, forth, back, down, marked, crossed }: LinkProps) {
  const { a, b } = lane(from, to, 0);
  const data = { "data-down": down ? "" : undefined, "data-marked": marked ? "" : undefined };
  if (forth && back) return <line className={css["link"]} {...data} x1={a.x} y1={a.y} x2={b.x} y2={b.y} />;
  return (
    <g className={css["cut"]} {...data}>
      <CutLink {...{ a, b, scale, crossed }} open={forth ? "forth" : back ? "back" : null} />
    </g>
  );
});
