/** One moment of a lesson on Raft, or of a user's story of the Raft page. */
import { clientName, type Micros, MS, type ProcessId } from "../../../../../engine/index.ts";
import { commitsDiffer, type Replay, type Staging } from "../../../../../engine/api/replay.ts";
import { labelOf, type Labels, memberLabels, withLabelText } from "../../../../shared/link/labels.ts";
import { shorten } from "../../../../shared/shorten.ts";
import { cellAt, isTyped } from "../../../../shared/view/entries.ts";
import { lacksQuorum } from "../../../../shared/view/facts.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import type { Chain } from "../../model/chain.ts";
import { cardTag, clearOfTags } from "../name-tags.ts";
import { inkIn } from "../../scene/clearing.ts";
import type { CellContent, LogContent, MemberContent } from "../../model/content.ts";
import { isCut } from "../../faces/link.ts";
import { clamp, lengthOf } from "../../marks/geometry.ts";
import type { LinkContent } from "../../scene/link-content.ts";
import type { Moment } from "../../scene/moment.ts";
import { boxAt, laneAt } from "../../scene/routes.ts";
import { type RaftFaces, withRaft } from "../../scene.ts";
import { raftContent, type SceneContent } from "../../scene-content.ts";
import type { Ruler, Wordings } from "../../marks/text-fit.ts";
import { replayedCause, type ReplayMoment, type SceneMaker } from "../../replayed-scene.ts";
import { callOf } from "../../systems/register/chains.ts";
import { BOTH_INDEXES } from "./index-marks.ts";
import { withoutCrossings } from "./ring-faces.ts";
import { asRing, asRowLog, labelWidthOf, type RegisterScene, valueWidthOf, withCallers, withLabel } from "./scene.ts";
import { registerStack } from "../../systems/register/stack.ts";
import { VALUE_SHOWN } from "../../systems/register/step-text.ts";
import { LABEL } from "./row-faces.ts";
import { callsFace, latestCallers } from "./lesson-calls.ts";
import { comparedForAppends, comparedForVotes, type MarkedEntry, overwrittenSince } from "./lesson-comparisons.ts";
import { type Election, electionIn, electionNote, quorumNote, timeoutNote } from "./lesson-election.ts";
import { type LessonCounts, type LessonLayout, lessonLayout } from "./lesson-layout.ts";
import { headMarks, lessonFoot, withApplied, withMarks } from "./lesson-log-faces.ts";
import { RING_WORDS } from "./lesson-messages.ts";
import { outlineOf } from "./lesson-outline.ts";
import { tallyFace } from "./tally.ts";
import { drawsHeartbeats, lessonHops } from "./lesson-traffic.ts";

const CARDS_MAX = 3;
const BREAK_ROOM = 50;
/** A challenge has no scenes, so its marks of overwritten entries go after this time. */
const MARK_STAYS: Micros = 200 * MS;
/** A wider label would leave a phone no room for the logs. */
const LABEL_WIDTH_MAX = 92;

const shownLabels = ({ labels }: Staging, ruler: Ruler): Labels =>
  memberLabels(labels).map((label) => ruler.abridge(label, LABEL, LABEL_WIDTH_MAX, true));

export function lessonCounts(replay: Replay, staging: Staging, hasLogs: boolean, ruler: Ruler): LessonCounts {
  const { members, clients, entries, values, changesVoters } = outlineOf(replay);
  const { isPaper = false, indexes = [], isChallenge = false } = staging;
  return {
    members,
    // The player of a challenge may write at any moment, and the picture must not move then.
    clients: hasLogs ? clamp(clients, isChallenge ? 1 : 0, CARDS_MAX) : 0,
    entries,
    valueWidth: valueWidthOf(isChallenge ? [...values, "x"] : values, ruler),
    // A challenge has the Raft page's own tally under its stage.
    hasTally: !isChallenge,
    labelWidth: labelWidthOf(shownLabels(staging, ruler), ruler),
    indexes: indexes.filter((name) => name !== "commit").length,
    hasLogs,
    isPaper,
    hasVoters: changesVoters,
  };
}

export const lessonScenes: SceneMaker<RegisterScene> = (moment, room, language, ruler) => {
  const { replay, staging = {} } = moment;
  const { hides = [], names = [] } = moment.scene ?? {};
  const { lang } = language;
  const { view, model, options, since } = replayedCause(registerStack, moment, language);
  const hasLogs = !hides.includes("logs");
  const counts = lessonCounts(replay, staging, hasLogs, ruler);
  const layout = lessonLayout(room, counts, moment.lowest);
  // A lesson counts in its tally and its notes, and its ring takes the row in which the page counts the voters.
  const parts = { view, model: { ...model, lanes: { ...model.lanes, turnout: null } }, layout, language, ruler };
  const labels = shownLabels(staging, ruler);
  const election = electionIn(view, since);

  const chain = hasLogs && options.chain && hasSteps(options.chain, view) ? options.chain : null;
  const hops = lessonHops(moment, view, chain?.id, lang);
  const clients = latestCallers(view, counts.clients);
  const callers = clients.map((client, i) => callsFace(parts, replay, client, boxAt(layout.cards, i)));
  const whole = withCallers(raftContent(parts, { ...options, chain, hops }), callers);
  const hasRealBeats = drawsHeartbeats(moment);
  const content: SceneContent = {
    ...whole,
    members: whole.members.map((member) =>
      withLabel(inLesson(parts, moment, election, member), labelOf(labels, member.id), staging.labels?.[member.id]),
    ),
    logs: hasLogs ? whole.logs.map((log) => withLessonCells(parts, asRowLog(log), staging)) : [],
    links: shownLinks(whole).map((link) => (hasRealBeats ? { ...link, hasHeartbeats: false } : link)),
  };

  const marked = hasLogs
    ? [
        ...(election && !chain ? comparedForVotes(replay, view, election.rivals[0], lang) : []),
        ...(names.includes("appends") ? comparedForAppends(replay, view, since, lang) : []),
        ...overwrittenSince(replay, view, staging.isChallenge ? view.at - MARK_STAYS : since, lang),
      ]
    : [];
  const named = hides.includes("indexes") ? [] : (staging.indexes ?? []);
  const hasDiverged = commitsDiffer(replay, moment.at);
  const adapt = (raft: RaftFaces): RaftFaces =>
    hasLogs
      ? withLogs(content, layout, raft, { labels, named, marked, hasDiverged })
      : ringAlone(content, layout, raft, labels);
  const tally =
    election && tallyFace(parts, election, layout.votes, { labels, hasMajority: !hides.includes("majority") });
  const solids = [...content.places.values(), ...(tally ? [tally.box] : [])];
  const scene = withRaft(content, { clients: null, store: null }, solids, adapt);
  return { scene: withCallerTags({ ...scene, layout, faces: { ...scene.faces, callers, tally } }), incident: null };
};

/** The members have their labels in their notes and rows, so only the clients need tags. */
function withCallerTags(scene: RegisterScene): RegisterScene {
  const { labels = {}, faces } = scene;
  if (!faces.callers.some(({ id }) => labels[clientName(id)])) return scene;
  const taken = [...inkIn([faces.raft, faces.callers, faces.tally]), ...faces.raft.members.map(({ disc }) => disc.box)];
  const callers = faces.callers.map((face) => {
    const label = labels[clientName(face.id)];
    const marks = [...face.marks, ...cardTag(scene, label, face.box, taken)];
    return { ...face, label: withLabelText(face.label, label), marks };
  });
  return clearOfTags({ ...scene, faces: { ...faces, callers } }, taken);
}

/**
 * The tally tells an election, and the marks in the logs tell a repair, so only a request has steps. They would
 * mislead once its client has given up, and at a leader without a quorum, where "a majority commits" is never next.
 */
function hasSteps({ kind, legs }: Chain, view: Mirror): boolean {
  const asked = legs[0] && view.members.get(legs[0].to);
  const isInVain = callOf(view, legs)?.outcome === "unknown" || (asked !== undefined && lacksQuorum(view, asked));
  return (kind === "write" || kind === "read") && !isInVain;
}

/** The cut links of a crashed member would only add signs. Between two close members, such a sign would cover a name or a term. */
function shownLinks(content: SceneContent): LinkContent[] {
  const { view, layout } = content;
  const hasRoom = ({ path }: LinkContent): boolean =>
    layout.lines ? lengthOf(path) > 2 * layout.radius + BREAK_ROOM : layout.stair.y > 3 * layout.radius;
  const isUp = (id: ProcessId): boolean => view.members.get(id)?.liveness !== "crashed";
  return withoutCrossings(content).filter(
    (link) => !isCut(link) || (hasRoom(link) && isUp(link.from) && isUp(link.to)),
  );
}

/** The Raft page lets a timer drain only once a heartbeat is missed. A lesson is slow enough to show all of it. */
function inLesson(
  { view, layout, language: { lang } }: Moment & { readonly layout: LessonLayout },
  { scene, staging }: ReplayMoment,
  election: Election | null,
  member: MemberContent,
): MemberContent {
  const { id } = member;
  const { timer, liveness } = view.members.get(id) ?? {};
  const isTimed = timer?.kind === "election" && liveness === "running";
  const usual =
    member.note?.tone === "danger" || (member.note?.tone === "neutral" && !layout.lines) ? member.note : null;
  const note =
    (election && electionNote(view, election, id, lang, Boolean(staging?.labels?.[id]))) ??
    (scene?.names?.includes("timeouts") ? timeoutNote(view, id, lang) : null) ??
    usual ??
    quorumNote(view, id, lang);
  // Without a note of its own, a member on the ring would repeat the value that its row has.
  const blank = layout.lines ? ({ wordings: [], tone: "neutral" } as const) : null;
  // A ring has the votes at the candidate's disc.
  const hasCount = laneAt(layout, 0).tail.width > 0 && !(layout.lines && member.count?.tone === "asking");
  return {
    ...member,
    note: note ?? blank,
    draining: isTimed ? { from: timer.setAt, to: timer.firesAt } : null,
    count: hasCount ? member.count : null,
  };
}

/** The paper's cell has its entry's term. A value that a client has written stands above that, so a caption can name it. */
function withLessonCells({ view, layout, language, ruler }: Moment, log: LogContent, { isPaper }: Staging): LogContent {
  const cells = log.cells.map((whole): CellContent => {
    // A lesson marks the cells that its caption compares, and says in a column of its own what is applied.
    const cell = { ...whole, endsStage: whole.stage === "received" && whole.endsStage === true };
    const entry = cellAt(view.logs.get(log.id), cell.index);
    if (!isPaper) {
      const [, role] = /^add (learner|voter) \w+$/.exec(entry?.kind === "config" ? entry.label : "") ?? [];
      if (role === "learner" || role === "voter") return { ...cell, verb: RING_WORDS[language.lang].joinsAs[role] };
      const isTooLong = entry?.kind === "no-op" && valueWidthOf([cell.name], ruler) > layout.log.cell.width - 3;
      return isTooLong ? { ...cell, name: "", glyph: "crown" } : cell;
    }
    const value =
      entry === undefined || entry.kind === "no-op" || isTyped(entry) ? "" : shorten(cell.name, VALUE_SHOWN);
    return { ...cell, verb: value === "" ? [] : [`“${value}”`, value, ""], name: String(cell.term), isTinted: true };
  });
  return { ...log, cells };
}

function ringAlone(content: SceneContent, layout: LessonLayout, raft: RaftFaces, labels: Labels): RaftFaces {
  return asRing(content, layout, { ...raft, lanes: { marks: [] }, foot: null }, { labels, indexes: [] });
}

interface LogOptions {
  readonly labels: Labels;
  readonly named: NonNullable<Staging["indexes"]>;
  readonly marked: readonly MarkedEntry[];
  /** Two members have committed different entries at one index. */
  readonly hasDiverged: boolean;
}

function withLogs(content: SceneContent, layout: LessonLayout, raft: RaftFaces, options: LogOptions): RaftFaces {
  const { labels, named, marked, hasDiverged } = options;
  const indexes = BOTH_INDEXES.filter((name) => named.includes(name));
  const remarks = new Map<ProcessId, Wordings>(marked.flatMap(({ id, remark }) => (remark ? [[id, remark]] : [])));
  const reach = (id: ProcessId): number => Math.max(0, ...marked.flatMap((one) => (one.id === id ? one.index : [])));
  const ring = asRing(content, layout, raft, { labels, indexes, remarks, reach });
  const namesCommit = named.includes("commit");
  const taken = Math.min(layout.width, ...inkIn(ring.origins).map(({ x }) => x));
  return {
    ...ring,
    origins: { marks: [...ring.origins.marks, ...headMarks(content, layout, namesCommit, taken)] },
    logs: ring.logs
      .map((log, lane) => withApplied(content, layout, log, lane, hasDiverged ? "danger-ink" : "ink"))
      .map((log, lane) => withMarks(content, log, lane, marked)),
    foot: ring.foot && lessonFoot(content, layout, ring.foot, marked, namesCommit),
  };
}
