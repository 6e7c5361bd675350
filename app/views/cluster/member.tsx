import { type KeyboardEvent, lazy, memo, type MouseEvent, Suspense } from "react";
import { type Ballot, isDown, type ProcessId } from "../../../engine/index.ts";
import { useMessages } from "../../i18n/store.ts";
import { useLanguage } from "../../i18n/use-text.ts";
import {
  confPlaceOf,
  leaderOrPrimary,
  livenessOf,
  roleOf,
  subjectOf,
  votersCount,
} from "../../playback/store/selectors.ts";
import { majority } from "../../playback/store/conf.ts";
import { useView, useRunState } from "../../playback/live/use.ts";
import { classes } from "../../shared/ui/css.ts";
import { type StageLayout, TRACK_GAP, TRACK_WIDTH } from "./geometry.ts";
import { displayRole, memberName, roleLabel, shorten } from "./labels.ts";
import { CLUSTER_MESSAGES } from "./messages.ts";
import css from "./stage.module.css";

/** Loaded on demand, because all members start out running. */
const LivenessMark = lazy(() => import("./liveness-mark.tsx"));

export interface MemberActions {
  readonly toggle: (id: ProcessId) => void;
  readonly menu: (id: ProcessId, x: number, y: number, byKey: boolean) => void;
  /** Called on focus, to prefetch the menu. */
  readonly near: () => void;
  /** The ids of the elements that describe what activating a member does. */
  readonly crashHint: string;
  readonly restartHint: string;
}

interface Props {
  readonly id: ProcessId;
  readonly layout: StageLayout;
  readonly actions: MemberActions;
  /** Whether the member is inside the lasso that is being drawn. */
  readonly caught: boolean;
}

/** One member on the ring. Its label and outline show its role. Its timer and log are drawn on canvas. */
export const Member = memo(function Member({ id, layout, actions, caught }: Props) {
  const language = useLanguage();
  const role = useView(roleOf(id));
  const term = useView((view) => view.members.get(id)?.term ?? 0);
  const server = useView((view) => view.lab?.servers.find((one) => one.id === id)?.role ?? null);
  const liveness = useView(livenessOf(id));
  const value = useView((view) => view.members.get(id)?.value ?? null);
  // Only the Raft sandbox's register has a single value to show.
  const plain = useRunState((state) => subjectOf(state) !== "raft");
  const panic = useView((view) => view.members.get(id)?.panic ?? null);
  const primaryId = useView((view) => server === "primary" && leaderOrPrimary(view) === id);
  const stand = useView(confPlaceOf(id));
  const place = layout.places.get(id);
  if (place === undefined) return null;

  const { disc, scale, cell } = layout;
  const down = isDown(liveness);
  const runs = server === null ? roleLabel(language, role, stand) : language.text(`role.${server}`);
  const word = liveness === "running" ? runs : language.text(`liveness.${liveness}`);
  const name = Math.max(13 * scale, disc * 0.43);
  const isCompact = layout.compact === true;
  // Text on the compact ring never shrinks, so a small circle has one line: a follower's term, or else the role.
  const showsTerm = server === null && (!isCompact || disc >= 26 * scale);
  const small = isCompact
    ? 13 * scale
    : Math.min(Math.max(9.5 * scale, disc * 0.285), (disc * 2.9) / Math.max(8, wordWidth(word)));

  const openMenu = (target: Element): void => {
    const box = target.querySelector("circle")?.getBoundingClientRect() ?? target.getBoundingClientRect();
    actions.menu(id, box.left + box.width / 2, box.top + box.height / 2, true);
  };
  const onKeyDown = (event: KeyboardEvent<SVGGElement>): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === "Enter" || event.key === " ") actions.toggle(id);
    else if (
      event.key === "m" ||
      event.key === "M" ||
      event.key === "ContextMenu" ||
      (event.shiftKey && event.key === "F10")
    )
      openMenu(event.currentTarget);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const onContextMenu = (event: MouseEvent<SVGGElement>): void => {
    event.preventDefault();
    if (event.clientX === 0 && event.clientY === 0) openMenu(event.currentTarget);
    else actions.menu(id, event.clientX, event.clientY, false);
  };

  return (
    <g
      className={css["member"]}
      data-member={id}
      data-role={down ? undefined : primaryId ? "leader" : displayRole(role, stand)}
      data-liveness={liveness}
      data-place={stand}
      data-caught={caught ? "" : undefined}
      transform={`translate(${place.x} ${place.y})`}
      role="button"
      tabIndex={0}
      aria-label={memberName(language, { id, role, term, liveness, place: stand, server })}
      aria-describedby={down ? actions.restartHint : actions.crashHint}
      aria-haspopup="menu"
      onClick={() => actions.toggle(id)}
      onKeyDown={onKeyDown}
      onFocus={actions.near}
      onContextMenu={onContextMenu}
    >
      <circle className={css["focus"]} r={disc + 13 * scale} />
      <circle className={css["reach"]} r={disc + 10 * scale} />
      <circle className={css["disc"]} r={disc} />
      {role === "leader" && !down && !isCompact && disc >= ROOMY_DISC * scale ? (
        <circle className={css["inner"]} r={disc - 4.5 * scale} />
      ) : null}
      {liveness === "paused" || liveness === "panicked" ? (
        <Suspense fallback={null}>
          <LivenessMark panicked={liveness === "panicked"} disc={disc} />
        </Suspense>
      ) : null}
      <text
        className={css["name"]}
        y={showsTerm ? Math.min(-disc * 0.35, disc * 0.08 - small * 1.25) : -disc * 0.35}
        fontSize={name}
      >
        {id}
      </text>
      <text className={css["word"]} y={showsTerm ? disc * 0.08 : disc * 0.3} fontSize={small}>
        {!showsTerm && server === null && word === language.text("role.follower")
          ? language.text("member.term", { term })
          : word}
      </text>
      {showsTerm ? (
        <text className={css["term"]} y={disc * 0.08 + small * 1.15} fontSize={small}>
          {language.text("member.term", { term })}
        </text>
      ) : null}
      {stand === "old" || stand === "new" ? (
        <text className={css["half"]} x={disc * 0.92} y={-disc * 1.02} fontSize={small}>
          {language.text(`member.half.${stand}`)}
        </text>
      ) : null}
      {isCompact ? <VotedFor id={id} layout={layout} /> : <Ballots id={id} layout={layout} />}
      {value === null || down || isCompact || disc < ROOMY_DISC * scale ? null : (
        <text
          className={css["value"]}
          y={disc + cell + 25 * scale}
          fontSize={Math.max(9 * scale, Math.min(11 * scale, cell * 0.78))}
        >
          {plain ? shorten(value, 18) : language.text("member.value", { value: shorten(value, 14) })}
        </text>
      )}
      {panic === null ? null : <title>{panic.message}</title>}
    </g>
  );
});

/** Members with a smaller radius leave out optional details. */
const ROOMY_DISC = 30;

/** The approximate width in Latin letters. A Chinese character counts as nearly two. */
function wordWidth(word: string): number {
  let width = 0;
  for (const char of word) width += char.charCodeAt(0) > 0x2e80 ? 1.9 : 1;
  return width;
}

/** A badge on a follower's lower edge, with its vote in the current term. */
function VotedFor({ id, layout: { disc, scale } }: Pick<Props, "id" | "layout">) {
  const { votedFor } = useMessages(CLUSTER_MESSAGES);
  const vote = useView(({ members }) => {
    const member = members.get(id);
    return member?.role === "follower" && !isDown(member.liveness) ? member.votedFor : null;
  });
  if (vote === null) return null;
  return (
    <g className={css["vote"]} transform={`translate(0 ${disc + 7 * scale}) scale(${scale})`}>
      <rect x={-33} y={-9} width={66} height={18} rx={9} />
      <text fontSize={13}>{votedFor(vote)}</text>
    </g>
  );
}

const RANK: Readonly<Record<Ballot, number>> = { granted: 0, asked: 1, refused: 2 };

/** The votes that a candidate has counted, with a bar at the quorum. */
const Ballots = memo(function Ballots({ id, layout }: { readonly id: ProcessId; readonly layout: StageLayout }) {
  const { text } = useLanguage();
  const ballots = useView((view) => view.members.get(id)?.ballots ?? null);
  const liveness = useView(livenessOf(id));
  const role = useView(roleOf(id));
  const members = useView(votersCount);
  const campaigns = role === "candidate" || role === "pre-candidate";
  if (ballots === null || !campaigns || isDown(liveness)) return null;
  const { disc, scale } = layout;
  const votes = Object.values(ballots).sort((a, b) => RANK[a] - RANK[b]);
  const granted = votes.filter((vote) => vote === "granted").length;
  const needed = majority(members);
  const pitch = Math.min(12 * scale, (disc * 2.4) / votes.length);
  const r = pitch * 0.33;
  const left = (-(votes.length - 1) * pitch) / 2;
  const bar = left + (needed - 0.5) * pitch;
  return (
    <g
      transform={`translate(0 ${-disc - 20 * scale})`}
      role="img"
      aria-label={text("ballot.label", { granted, members: votes.length, needed })}
    >
      {votes.map((vote, i) => {
        const x = left + i * pitch;
        return vote === "refused" ? (
          <path
            key={i}
            className={css["ballot"]}
            data-vote={vote}
            d={`M${x - r * 0.8} ${-r * 0.8} ${x + r * 0.8} ${r * 0.8}M${x + r * 0.8} ${-r * 0.8} ${x - r * 0.8} ${r * 0.8}`}
          />
        ) : (
          <circle key={i} className={css["ballot"]} data-vote={vote} cx={x} r={r} />
        );
      })}
      <line className={classes(css["needed"])} x1={bar} x2={bar} y1={-pitch * 0.75} y2={pitch * 0.75} />
    </g>
  );
});

/** The static ring behind a member's timer. It is SVG, so that it is not redrawn on each frame. */
export const Track = memo(function Track({ id, layout }: { readonly id: ProcessId; readonly layout: StageLayout }) {
  const liveness = useView(livenessOf(id));
  const place = layout.places.get(id);
  if (place === undefined) return null;
  const down = isDown(liveness);
  return (
    <circle
      className={css["track"]}
      data-down={down ? "" : undefined}
      cx={place.x}
      cy={place.y}
      r={layout.disc + TRACK_GAP * layout.scale}
      strokeWidth={TRACK_WIDTH * layout.scale}
    />
  );
});
