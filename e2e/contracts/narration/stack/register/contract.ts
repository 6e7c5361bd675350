/** Everything that Raft's own picture says at one moment, and whether it is true. */
import { IMAGE_RULER } from "../../../../../app/views/image/text.ts";
import { languageOf } from "../../../../../app/i18n/language.ts";
import type { Mirror } from "../../../../../app/shared/view/mirror.ts";
import { headText } from "../../../../../app/views/live/stack/frame/head-text.ts";
import { describeViolation } from "../../../../../app/views/picture/headline/violation.ts";
import { shortChange } from "../../../../../app/views/stage/log/model.ts";
import { shownHops } from "../../../../../app/views/picture/model/hops.ts";
import type { Mark } from "../../../../../app/views/picture/marks/marks.ts";
import { tokenContents } from "../../../../../app/views/picture/scene/token-content.ts";
import { registerLayout } from "../../../../../app/views/picture/layouts/ring/layout.ts";
import { registerCounts, registerSceneOf } from "../../../../../app/views/picture/layouts/ring/scene.ts";
import { drawnSystemOf } from "../../../../../app/views/picture/by-system.ts";
import { entryId } from "../../../../../engine/index.ts";
import type { EntryId } from "../../../../../engine/raft/types.ts";
import type { RegisterAnswer } from "../../../../../engine/replica/register.ts";
import { type Claim, type Moment, roles } from "../agreement.ts";
import type { Contract } from "../contract.ts";
import { leavesAt, type Sent } from "../raft-record.ts";
import { isTrue, type Rule, sentencesIn } from "../rule.ts";
import { ROOM } from "../shown.ts";
import { registerFault } from "./faults.ts";
import { CARD_RULES, HEADLINE_RULES, NOTE_RULES } from "./rules.ts";
import { reasonsIn, votingClaims } from "./reasons.ts";
import { copyLines, stepClaims } from "./steps.ts";
import { isMajority, lastIndexOf, nameOf, RegisterTruth, votersOf } from "./truth.ts";

const textsIn = (marks: readonly Mark[]): string[] =>
  marks.flatMap((mark) => (mark.is === "text" ? (mark.whole ?? mark.lines.join("")) : []));

function registerShownIn(view: Mirror) {
  const language = languageOf("en");
  const system = drawnSystemOf(view);
  const model = system.stack(view, language);
  const { chain } = model;
  const moment = {
    view,
    model,
    layout: registerLayout(ROOM, registerCounts(view, IMAGE_RULER)),
    language,
    ruler: IMAGE_RULER,
  };
  const hops = shownHops(view, chain?.id, true);
  const scene = registerSceneOf(moment, { chain, hops, hasControls: true, hasIncident: false, lockName: "" });
  const headline = system.headline(view, language, { chain });
  const { title, detail, stages = [] } = headText({ layers: moment, chain, incident: null, headline }, null, language);
  const { members, logs } = scene.faces.raft;
  // A row also has its member's name, the leader's indexes and the label of its snapshot.
  const isNote = (text: string): boolean => !/^(?:n?\d*|(?:in a )?snap(?:shot)?)$/.test(text);
  return {
    ...scene,
    title,
    detail,
    steps: stages,
    ...reasonsIn(view),
    tokens: tokenContents(scene),
    callers: scene.faces.callers.map(({ label }) => label),
    rows: logs.map(({ label }) => label),
    notes: logs.flatMap(({ id, marks }, i) =>
      textsIn([...marks, ...members[i]!.note.marks])
        .filter(isNote)
        .map((text) => `${id}: ${text}`),
    ),
  };
}

export type RegisterShown = ReturnType<typeof registerShownIn>;

function sentences({ title, detail, notes, callers }: RegisterShown, truth: RegisterTruth): Claim[] {
  const judge = (lines: string[], rules: readonly Rule<RegisterTruth>[]): Claim[] =>
    lines.map((line) => [line, isTrue(line, { truth, queue: [], line }, rules)]);
  return [
    ...judge([title, detail].flatMap(sentencesIn), HEADLINE_RULES),
    ...judge(notes, NOTE_RULES),
    ...judge(callers, CARD_RULES),
  ];
}

/** The kinds and words that a token may have if it stands for this message. */
function tokensFor(sent: Sent, truth: RegisterTruth): string[] {
  const { body } = sent;
  const request = truth.requests.find((one) => one.sent === sent || one.response === sent);
  const copies = (entry: EntryId): string[] => [
    `copy ${shortChange(nameOf(truth.entry(entry)!))}`,
    `copy up to ${entry.index}`,
  ];
  switch (body.type) {
    case "request":
      return [request?.value === null ? "read read" : `ask ${request?.value}`];
    case "answer":
      return [`answer ${request?.value === null ? ((body.answer as RegisterAnswer).value ?? "not set") : "OK"}`];
    case "refused":
      return ["refusal No"];
    case "ForwardProposal":
      return truth.requests.flatMap(({ value }) =>
        body.entries.some(({ data }) => Buffer.from(data).includes(String(value))) ? `forward ${value}` : [],
      );
    case "AppendEntries":
      return body.entries.flatMap(copies);
    case "AppendEntriesReply":
      return [body.rejected ? "mismatch No match" : "ack "];
    case "InstallSnapshot":
      return ["copy snapshot", `copy up to ${body.snapshot.last.index}`];
    case "RequestVote":
      return [body.pre ? "pre-vote-request Would you vote?" : "vote-request Vote for me"];
    case "RequestVoteReply":
      return body.granted ? [body.pre ? "pre-vote I would vote" : "vote My vote"] : ["refusal No"];
    case "ReadIndex":
      return ["index-request How far is committed?"];
    case "ReadIndexReply":
      return ["index Committed this far"];
    case "Heartbeat":
      return body.context === null ? [] : ["check Do I still lead?"];
    case "HeartbeatReply":
      return body.context === null ? [] : ["confirmation "];
    default:
      return [];
  }
}

function tokens({ tokens: faces, view }: RegisterShown, truth: RegisterTruth): Claim[] {
  return faces.map(({ id, kind, text }): Claim => {
    const leg = view.register!.legs.get(id)!;
    const entry = truth.entries.find((one) => entryId(one) === leg.entry);
    const isBeat = kind === "propose" || (kind === "discard" && !truth.isCommitted(entry));
    const sent = truth.messages((one) => one.from === leg.from && one.to === leg.to && leavesAt(one, leg.start));
    const allowed = isBeat ? [`${kind} ${shortChange(nameOf(entry!))}`] : sent.flatMap((one) => tokensFor(one, truth));
    const said = `${kind} ${text}`;
    // Only one message of a broadcast has words, and long words are cut short.
    return [
      `the token ${said}`,
      allowed.some((one) => (/[ …]$/.test(said) ? one.startsWith(said.replace("…", "")) : one === said)),
    ];
  });
}

function cells({ logs, first }: RegisterShown, truth: RegisterTruth): Claim[] {
  return logs.flatMap(({ id, cells: faces, barAt, filled }): Claim[] => {
    const member = truth.member(id);
    const claims = faces.flatMap(({ index, verb, name, isSolid }): Claim[] => {
      const entry = truth.logs.get(id)?.[index];
      return [
        [
          `${id} has ${name} of ${verb[0]} at ${index}`,
          !!entry && shortChange(nameOf(entry)) === name && verb[0] === `term ${entry.term}`,
        ],
        [
          `${id}’s entry ${index} is ${isSolid ? "solid" : "hollow"}`,
          isSolid === (member ? index <= member.commit : truth.isCommitted(entry)),
        ],
      ];
    });
    const columnOf = (index: number): number => index - first + 1;
    return [
      ...claims,
      [
        `${id}’s commit bar is at ${barAt}`,
        barAt === (member && columnOf(member.commit) >= 0 ? columnOf(member.commit) : null),
      ],
      [`${id}’s log fills ${filled} columns`, !member || filled === Math.max(0, columnOf(lastIndexOf(member)))],
    ];
  });
}

function indexes({ rows }: RegisterShown, { newestLeader }: RegisterTruth): Claim[] {
  return rows.flatMap((row): Claim[] => {
    const [, id, match, shown] = /^(n\d)’s log, matchIndex (\d+), nextIndex (\d+)$/.exec(row) ?? [];
    if (!row.includes("Index")) return [];
    const kept = newestLeader?.progress.find((one) => one.id === id);
    if (kept?.match !== Number(match)) return [[row, false]];
    // A leader raises nextIndex as it sends entries or a snapshot. The picture, like the paper, waits for the reply.
    const next = Number(shown);
    return [[row, next === kept.next || (kept.state !== "probe" && kept.match < next && next < kept.next)]];
  });
}

function counts({ members, chain }: RegisterShown, truth: RegisterTruth): Claim[] {
  return members.flatMap(({ id, count }): Claim[] => {
    if (count === null) return [];
    const { conf, votes, progress, durable, commit } = truth.member(id)!;
    const [what] = count.what;
    const index =
      truth.leader?.id === id && what !== "committed" ? chain!.entry!.index : commit + Number(what === "stuck");
    const isCounted = (voter: string): boolean =>
      what === "votes"
        ? votes.some(([one, isGranted]) => one === voter && isGranted)
        : (voter === id ? durable : (progress.find((one) => one.id === voter)?.match ?? 0)) >= index &&
          truth.shareEntry(id, voter, index);
    const figure = `${votersOf(conf).filter(isCounted).length} of ${votersOf(conf).length}`;
    return [
      [
        `${id}: ${count.figure[0]} ${what}`,
        count.figure[0] === figure && (what !== "a majority" || isMajority(conf, isCounted)),
      ],
    ];
  });
}

function registerClaims({ shown, truth }: Moment<RegisterTruth, RegisterShown>): Claim[] {
  const { title, detail, steps, view } = shown;
  const own = roles({ shown, truth });
  if (view.violation === null)
    return [
      ...own,
      ...[sentences, votingClaims, tokens, cells, indexes, counts, copyLines].flatMap((check) => check(shown, truth)),
    ];
  // Once an invariant is violated, an index and a term no longer identify an entry.
  const isAlarm = title === "Invariant violated." && detail === describeViolation(languageOf("en"), view.violation);
  return [...own, [title, isAlarm && steps.length === 0]];
}

export const REGISTER: Contract<RegisterTruth, RegisterShown> = {
  Truth: RegisterTruth,
  shownIn: registerShownIn,
  queueOf: () => [],
  steps: stepClaims,
  checks: [registerClaims],
  faultFor: registerFault,
};
