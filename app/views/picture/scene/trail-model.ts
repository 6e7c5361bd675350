/** The numbered trail of a write, a read or an expiry. With it, a still explains as much as the motion. */
import { entryId, type Leg, type LegKind } from "../../../../engine/index.ts";
import { runsRaft } from "../../../shared/view/facts.ts";
import { type Chain, changesLeader, currentStep, ofKind, type StepName } from "../model/chain.ts";
import { type Hop, hopOf } from "../model/hops.ts";
import { along, endOf, lengthOf, nearestOn, type Path, type Point, upTo } from "../marks/geometry.ts";
import { copyBreakOf, routeOf } from "./hop-routes.ts";
import { countOf, laneAt } from "./routes.ts";
import type { SceneContent } from "../scene-content.ts";

export type Strength = "past" | "now" | "failed";

export interface TrailLine {
  /** Its leg's id. */
  readonly id: number;
  readonly path: Path;
  /** The lengths along the path at which it has arrowheads. */
  readonly arrows: readonly number[];
  readonly strength: Strength;
  /** It has a clear channel, through a hatched lane or an earlier line. */
  readonly hasChannel: boolean;
}

export interface TrailNumber extends Point {
  readonly n: number;
  readonly isFailed: boolean;
}

export interface Trail {
  /** Its chain's id. */
  readonly id: number;
  readonly lines: readonly TrailLine[];
  readonly numbers: readonly TrailNumber[];
}

const LEGS: Partial<Record<StepName, readonly LegKind[]>> = {
  asks: ["ask", "forward", "propose"],
  copies: ["copy"],
  changes: ["apply"],
  wakes: ["notify", "unblock"],
  reads: ["read"],
  consults: ["index-request"],
  confirms: ["check"],
  answers: ["answer", "reply"],
};

export function trailOf(scene: SceneContent): Trail | null {
  const { chain, view } = scene;
  if (chain?.culprit !== undefined) return causeMark(scene, chain);
  if (chain === null || changesLeader(chain.kind) || chain.kind === "catch-up") return null;
  // While a leader waits for its disk, that is the cause, and the trail of the stuck request gives way to it.
  if (scene.members.some(({ look, sync }) => sync?.isSilent && (look === "leader" || look === "isolated"))) return null;
  const current = currentStep(chain) ?? chain.steps.at(-1);
  const lines: TrailLine[] = [];
  const numbers: TrailNumber[] = [];
  for (const [i, step] of chain.steps.entries()) {
    if (step.state === "to-come") break;
    const isFailed = step.state === "stuck" || step.state === "failed";
    const strength = isFailed ? "failed" : step === current ? "now" : "past";
    const legs = ofKind(chain.legs, ...(LEGS[step.name] ?? [])).filter(
      ({ start, kind }) => start <= view.at && !(kind === "ask" && chain.isSuperseded),
    );
    // A copy may be sent again, and only its last try counts.
    const latest = legs.filter((leg) => legs.findLast(({ kind, to }) => kind === leg.kind && to === leg.to) === leg);
    const isLost = step.name === "copies" && step.state === "failed" && runsRaft(view);
    const drawn = (isLost ? toNewerLeader(scene, latest) : latest).flatMap(
      (leg) => lineOf(scene, hopOf(leg, view), strength) ?? [],
    );
    // A copy that is lost while another gets through would only be noise.
    const arrived = drawn.filter(({ id }) => latest.some((leg) => leg.id === id && leg.stop === undefined));
    const shortest = drawn.toSorted((a, b) => lengthOf(a.path) - lengthOf(b.path)).slice(0, 1);
    const shown = step.name === "asks" ? drawn : arrived.length === 0 ? shortest : arrived;
    const point = numberAt(scene, step.name, shown);
    lines.push(...shown);
    if (point !== null) numbers.push({ ...point, n: i + 1, isFailed });
  }
  return { id: chain.id, lines, numbers };
}

/** An election has no lines. Its first number stands at the member whose fault has caused it. */
function causeMark({ layout, members }: SceneContent, { id, culprit }: Chain): Trail | null {
  const lane = members.findIndex((member) => member.id === culprit);
  if (lane < 0) return null;
  const { x, y } = laneAt(layout, lane).disc;
  return { id, lines: [], numbers: [{ n: 1, isFailed: false, x: x - layout.radius - 14, y }] };
}

/** An entry is lost because a later leader lacks it, so only the copy that was meant for that member explains the loss. */
function toNewerLeader({ chain, view }: SceneContent, copies: readonly Leg[]): Leg[] {
  const wins = view.candidacies.filter(
    ({ outcome, pre, term }) => outcome === "won" && !pre && term > (chain?.entry?.term ?? 0),
  );
  return wins.flatMap(({ candidate }) => copies.filter(({ to }) => to === candidate)).slice(-1);
}

function lineOf(scene: SceneContent, hop: Hop, strength: Strength): TrailLine | null {
  const route = routeOf(scene, hop);
  // On a ring, the way from a disc to its log would look like a link.
  if (route === null || (scene.layout.lines ? hop.kind === "propose" : isOutOfSight(scene, hop))) return null;
  const { id, stop, kind } = hop;
  const line = { id, strength, hasChannel: ["copy", "notify", "unblock", "reply"].includes(kind) };
  const endingAt = (point: Point): Path => upTo(route.path, nearestOn(route.path, point).length);
  if (stop !== undefined && route.breakAt !== undefined) return { ...line, path: endingAt(route.breakAt), arrows: [] };
  // A copy that waits at a paused member has got there, and helps as long as its entry can still commit.
  const isMissed =
    stop?.why === "lost" || stop?.why === "held" || (strength === "failed" && scene.chain?.entry?.stage === "lost");
  if (kind !== "copy" || !isMissed) return { ...line, path: route.path, arrows: arrowsOf(scene, hop, route.path) };
  const path = endingAt(copyBreakOf(scene, hop, route));
  // No sign of a cut stands at its end. On a ring, only an arrowhead then tells which way it went.
  return { ...line, path, arrows: scene.layout.lines ? [lengthOf(path)] : [] };
}

function isOutOfSight({ first, layout }: SceneContent, { from, to }: Hop): boolean {
  return [from, to].some((end) => end.is === "cell" && (end.index < first || end.index > first + layout.log.columns));
}

/** Paths run under cells and discs, so an arrowhead stands where its path is in the open. */
function arrowsOf({ layout }: SceneContent, { kind, from, to }: Hop, path: Path): number[] {
  const length = lengthOf(path);
  const { cell, x } = layout.log;
  const [start, beforeEnd, end] = [path[0], path.at(-2), path.at(-1)];
  if (start === undefined || beforeEnd === undefined || end === undefined) return [];
  if (layout.lines) return [length - (to.is === "client" ? 3 : layout.radius + 4)];
  if (kind === "copy") return [length - (Math.abs(beforeEnd.x - end.x) < 1 ? cell.height : cell.width) / 2 - 2];
  if (to.is === "store") return [length - 1];
  if (from.is === "store") return [length * 0.3];
  if (to.is === "client") return from.is === "member" ? [length - 3] : [start.x - x + 22, length - 3];
  return to.is === "cell" ? [length - (end.x - x) - 10] : [length - layout.radius - 4];
}

function numberAt(scene: SceneContent, name: StepName, lines: readonly TrailLine[]): Point | null {
  const { layout, chain, view, logs } = scene;
  const [line] = lines.toSorted((a, b) => (name === "copies" ? lengthOf(a.path) - lengthOf(b.path) : a.id - b.id));
  if (name === "commits") {
    const { index = 0, id } = chain?.entry ?? {};
    const lane = view.memberIds.findIndex((one) => {
      const { role, term = 0 } = view.members.get(one) ?? {};
      return role === "leader" && entryId({ index, term }) === id;
    });
    if (lane < 0) return null;
    const { x, y, width, height } = countOf(layout, lane, logs[lane]?.filled ?? 0);
    return {
      x: x + width / 2,
      y: layout.isPhone ? y + height / 2 : y + (height >= 84 ? 12 : layout.log.hasTwoLines ? -3 : -12),
    };
  }
  if (line === undefined) return null;
  const { path } = line;
  const length = lengthOf(path);
  const [start] = path;
  if (layout.lines) return along(path, length * (name === "asks" || name === "reads" ? 0.15 : 0.55));
  if (name === "copies" && line.arrows.length === 0) return endOf(path);
  if (name === "copies" && start !== undefined) {
    const down = Math.sign((path.at(-1)?.y ?? 0) - start.y);
    // A cell of one line has words in its corner too, so the number stands beside the next lane's.
    const isLast = start.y > laneAt(layout, layout.lanes.length - 1).box.y;
    const beside = { x: start.x + layout.log.pitch / 2 + 16, y: start.y + layout.stair.y * (isLast ? -2 : 1) };
    if (!layout.log.hasTwoLines) return beside;
    // The arrow is short, so its number stands at the cells' corner.
    return { x: start.x - layout.log.pitch / 2, y: start.y + (down * layout.stair.y) / 2 };
  }
  // A reply shares its wire with the command, so its number stands in the lane.
  if (name === "answers" && chain?.kind === "write" && start && start.x > layout.log.x)
    return { x: layout.log.x - 56, y: start.y };
  // A read's two numbers share one wire.
  if (name === "reads" || name === "answers") {
    const { x, y } = inGutter(scene, name === "reads" ? path : path.toReversed());
    return { x: x + (name === "reads" ? -15 : 15), y };
  }
  if (name === "consults") return along(path, length * 0.35);
  if (name === "confirms") return along(path, length * 0.4);
  if (name === "wakes") return inGutter(scene, path.toReversed());
  if (name === "asks" && chain?.kind === "write") return inGutter(scene, path);
  // The rest run between the log and the store.
  // An expiry takes that way in both directions, and has two numbers on it.
  const part = chain?.kind === "expiry" ? 0.3 : 0.5;
  const outer = laneAt(layout, layout.isSide ? 0 : layout.lanes.length - 1).box;
  const open = path.filter(({ y }) => (layout.isSide ? y <= outer.y : y >= outer.y + outer.height));
  return open.length > 1 ? along(open, lengthOf(open) * part) : along(path, length / 2);
}

/** @param path one that starts at a card */
function inGutter({ layout }: SceneContent, path: Path): Point {
  const top = laneAt(layout, 0).box.y;
  const open = path.filter(({ y }) => y < top && y >= top - layout.gutter - 1);
  return along(open, lengthOf(open) * 0.55);
}
