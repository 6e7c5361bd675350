/** Compares the marks of slow disks, bad links, missing voters and lagging logs with the simulator and the members' memory. */
import { marksIn } from "../../../../app/views/picture/marks/face-tree.ts";
import type { Claim } from "./agreement.ts";
import type { Told } from "./contract.ts";
import type { Truth } from "./truth.ts";

const wayOf = ({ links }: Truth, from: string, to: string) =>
  links.find((link) => link.from === from && link.to === to);
const isUp = ({ crashed }: Truth, id: string): boolean => !crashed.has(id);

function syncs({ members, view }: Told, truth: Truth): Claim[] {
  const heartbeat = view.timing.tick * view.timing.heartbeatTicks;
  return members.flatMap(({ id, sync }): Claim[] => {
    const [member, endsAt = 0] = [truth.member(id), truth.syncEnds.get(id)];
    if (sync === undefined)
      return [[`${id} has no slow fsync`, member === undefined || endsAt - truth.at <= heartbeat]];
    // A paused member learns of the end only when it resumes, and a short fsync may be queued behind the slow one.
    const isRunning = (truth.at <= sync.to || truth.paused.has(id)) && Math.abs(endsAt - sync.to) <= heartbeat;
    return [
      [`${id} waits for an fsync`, isRunning],
      [`${id} sends nothing`, !sync.isSilent || member?.waitsForDisk === true],
    ];
  });
}

/** An arrowhead always means that messages get through, and a strand is red only if its direction has a fault. */
function strands({ faces }: Told, truth: Truth): Claim[] {
  return faces.raft.links.flatMap(({ link: { from, to, strands: own, look }, marks }): Claim[] => {
    const [forth, back] = [wayOf(truth, from, to), wayOf(truth, to, from)];
    if (own === undefined)
      return [
        [
          `the link of ${from} and ${to} is ${look}`,
          [forth, back].every((way) => (way?.cut ?? false) === (look === "cut")),
        ],
      ];
    return [back, forth].map((way, i): Claim => {
      const works =
        way?.cut !== true && (way?.quality.lossPerMillion ?? 0) < 1e6 && isUp(truth, from) && isUp(truth, to);
      const hasArrow = marks[i]?.arrows !== undefined;
      return [
        `the strand from ${way?.from} to ${way?.to} has ${hasArrow ? "an" : "no"} arrowhead`,
        hasArrow ? works : !works || look === "broken",
      ];
    });
  });
}

function tags({ faces, members }: Told, truth: Truth): Claim[] {
  const ids = members.flatMap(({ id, look }) => (look === "removed" || look === "unstarted" ? [] : id));
  const waysOf = (from: string, to: string) =>
    (from === "all" ? ids : [from]).flatMap((a) =>
      (to === "all" ? ids : [to]).flatMap((b) => (a === b ? [] : [wayOf(truth, a, b)])),
    );
  const texts = marksIn(faces.raft.faults).flatMap((mark) => (mark.is === "text" ? mark.lines.join("") : []));
  return texts.flatMap((text): Claim[] => {
    const cut = /^(n\d) can’t hear (n\d)$/.exec(text) ?? /^(n\d) hears nobody$/.exec(text);
    if (cut) return [[text, waysOf(cut[2] ?? "all", cut[1]!).every((way) => way?.cut)]];
    const alone = /^(n\d) is cut off$/.exec(text)?.[1];
    if (alone) return [[text, [...waysOf(alone, "all"), ...waysOf("all", alone)].every((way) => way?.cut)]];
    const unheard = /^nobody hears (n\d)$/.exec(text)?.[1];
    if (unheard) return [[text, waysOf(unheard, "all").every((way) => way?.cut)]];
    const [, from, arrow, to, time, unit] = /^(n\d|all) ([→↔]) (n\d|all): ([\d.]+)\s(m?s)/.exec(text) ?? [];
    if (from === undefined || to === undefined) return [];
    const latency = Number(time) * (unit === "s" ? 1e6 : 1e3);
    const ways = [...waysOf(from, to), ...(arrow === "↔" ? waysOf(to, from) : [])];
    return [[text, ways.every((way) => way?.cut === false && Math.abs(way.quality.latencyMax / latency - 1) <= 0.05)]];
  });
}

function turnout({ view }: Told, truth: Truth): Claim[] {
  const { leader } = truth;
  if (leader === undefined || leader.conf.votersOutgoing.length > 0 || leader.waitsForDisk) return [];
  const { voters } = leader.conf;
  const isReachable = (id: string): boolean =>
    truth.member(id)?.isPaused === false && !wayOf(truth, id, leader.id)?.cut && !wayOf(truth, leader.id, id)?.cut;
  if (view.turnout === null) return [["every voter answers", voters.every(isReachable)]];
  const { answering, needs, voters: count } = view.turnout;
  const isSlow = (id: string): boolean =>
    truth.member(id)?.waitsForDisk === true ||
    [wayOf(truth, id, leader.id), wayOf(truth, leader.id, id)].some(
      (way) =>
        way &&
        (2 * way.quality.latencyMin >= view.timing.tick * view.timing.electionTicks ||
          way.quality.lossPerMillion >= 1e6),
    );
  const isRight = (id: string): boolean =>
    answering.some((one) => one === id) ? isReachable(id) : !isReachable(id) || isSlow(id);
  const text = `${answering.length} of ${count} voters answer, ${needs} needed`;
  return [[text, count === voters.length && needs === Math.floor(count / 2) + 1 && voters.every(isRight)]];
}

function places({ members }: Told, truth: Truth): Claim[] {
  const [newest] = truth.members.toSorted((a, b) => b.applied - a.applied);
  // A member that is down may have applied more than any that runs.
  if (newest === undefined || newest.applied < (truth.leader?.commit ?? Infinity)) return [];
  const { voters, votersOutgoing, learners } = newest.conf;
  const has = (ids: readonly string[], id: string): boolean => ids.includes(id);
  return members.flatMap(({ id, look, isLearner }): Claim[] => {
    const isMember = has([...voters, ...votersOutgoing, ...learners], id);
    return [
      ...(look === "removed" ? [[`${id} is removed`, !isMember] as const] : []),
      ...(look === "unstarted" ? [[`${id} has not started`, isMember && truth.member(id) === undefined] as const] : []),
      ...(isLearner ? [[`${id} is a learner`, has([...learners, ...newest.conf.learnersNext], id)] as const] : []),
    ];
  });
}

function lags({ logs }: Told, truth: Truth): Claim[] {
  return logs.flatMap(({ id, cells, missing }): Claim[] => {
    const member = truth.member(id);
    if (member === undefined) return [];
    // A paused member has not heard of the fsyncs that have ended meanwhile, so only its files show them.
    const onDisk = member.isPaused ? truth.lastOnDisk(id) : 0;
    const ofCells = cells.flatMap(({ index, stage }): Claim[] => {
      const actual = index > member.durable ? "received" : index > member.applied ? "stored" : "applied";
      const isUnreported = stage === "stored" && actual === "received" && index <= onDisk;
      return stage === undefined ? [] : [[`an entry of ${id} is ${stage}`, stage === actual || isUnreported]];
    });
    if (missing === undefined) return ofCells;
    const last = member.log.at(-1)?.index ?? member.commit;
    const lacking = truth.leader?.log.filter(
      ({ index, term }) => index > last || member.log.some((own) => own.index === index && own.term !== term),
    );
    // The leader may have only a snapshot of the oldest that are missing.
    const inSnapshot = Math.max(0, (truth.leader?.log[0]?.index ?? 1) - 1 - last);
    return [
      ...ofCells,
      [`${id} has not received ${missing.count}`, missing.count === (lacking?.length ?? 0) + inSnapshot],
    ];
  });
}

export const markClaims = (shown: Told, truth: Truth): Claim[] =>
  [syncs, strands, tags, turnout, places, lags].flatMap((check) => check(shown, truth));
