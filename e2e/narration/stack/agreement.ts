/** The parts of the picture must agree with each other, and with the members' own state. */
import { lastMove } from "../../../app/views/stage/stack/chain.ts";
import { MS } from "../../../engine/index.ts";
import { isTrueName, isTrueOutcome } from "./cells.ts";
import { type Facts, isSameSet, letterOf } from "./rule.ts";
import { isTrueSentence, sentencesIn } from "./sentences.ts";
import type { Shown } from "./shown.ts";
import { quotes } from "./store-rules.ts";

/** What the picture says or implies, and whether that is true. */
export type Claim = readonly [text: string, isTrue: boolean];

export interface Moment extends Omit<Facts, "line"> {
  readonly shown: Shown;
  /** The words that each entry, and each chain's token, had when it was first seen. */
  readonly names: Map<string, string>;
}

function headline({ shown: { title, detail }, ...facts }: Moment): Claim[] {
  return [title, detail].flatMap((line) =>
    sentencesIn(line).map((sentence): Claim => [sentence, isTrueSentence(sentence, { ...facts, line })]),
  );
}

const ELECTING = /^(?:The cluster has no leader|n\d starts|Several members|A split vote|n\d is elected|Two leaders)/;
const BLOCKED = /^(?:The cluster has no quorum|n\d has lost its quorum|The leader, n\d, is paused|Writes wait)/;
const PAST_DAMAGE = /claimed the lock|overwrote|Fencing refused/;

function headlineAndSteps(moment: Moment): Claim[] {
  const { title, steps, chain } = moment.shown;
  if (chain === null) return [];
  const text = `“${title}” tells the event of “${steps.map((step) => step.text).join(", ")}”`;
  const hasStopped = steps.some(({ state }) => state === "stuck" || state === "failed");
  return [
    [
      text,
      BLOCKED.test(title) || (hasStopped && /^(?:etcdctl is waiting|Two leaders)/.test(title)) || isSameEvent(moment),
    ],
  ];
}

function isSameEvent({ shown: { title, detail, chain, view }, truth }: Moment): boolean {
  const [first] = chain?.legs ?? [];
  if (chain?.kind === "election") return ELECTING.test(title);
  if (chain?.kind === "catch-up") return title.startsWith(`The leader brings ${first?.to} up to date`);
  // A lock's state is the outcome of the request, so only other events are ruled out.
  if (view.lab !== null) return !ELECTING.test(title) && !PAST_DAMAGE.test(title);
  const call = truth.calls.get(first?.cause && "call" in first.cause ? first.cause.call : "");
  const quoted = /“(.+)”(?: to n\d| reached no log| had no effect)?\.$/.exec(title)?.[1];
  if (quoted !== undefined && !title.includes(" = “")) return call !== undefined && quotes(quoted, call);
  if (title.endsWith("FAILURE.")) return call?.label.startsWith("txn") === true;
  const applied = [...truth.applied.values()].find(({ index }) => index === chain?.entry?.index);
  if (applied === undefined) return chain?.kind === "expiry" && title.endsWith("lease has run out.");
  if (applied.changes.length === 0) return applied.ended !== null && detail === "It had no keys.";
  return (
    detail.includes(`revision ${applied.revision}.`) ||
    applied.changes.some(({ kv }) => title.endsWith(` wrote ${kv.key}.`))
  );
}

/** A fault needs this long to show in the member that it holds up. */
const SETTLES = 200 * MS;

function stuckSteps({ shown: { chain, steps, isReason }, truth }: Moment): Claim[] {
  const stuck = steps.find(({ state }) => state === "stuck");
  if (chain === null || chain.kind === "election" || stuck === undefined) return [];
  const asked = chain.legs[0]?.to ?? "";
  const hasCause = truth.member(asked) !== undefined && !truth.reachesQuorum(asked) && stuck !== steps[4];
  if (!isReason && (!hasCause || truth.at < lastMove(chain.legs) + SETTLES)) return [];
  return [[`“${stuck.text}” is followed by its reason, and by no step`, isReason && stuck === steps.at(-1)]];
}

export function believers({ shown: { title, cards }, truth }: Moment): Claim[] {
  const claiming = cards.filter(({ hasPadlock }) => hasPadlock).map(({ name }) => name);
  if (claiming.length < 2) return [];
  const namesAll = claiming.every((name) => new RegExp(`\\b${name}\\b.* think they hold`).test(title));
  return [
    [`the cards of ${claiming.join()} have padlocks`, isSameSet(claiming, truth.believers)],
    [`“${title}” names ${claiming.join()}`, namesAll || /overwrote|Fencing refused/.test(title)],
  ];
}

function waiters({ shown: { cards }, truth, queue }: Moment): Claim[] {
  return cards.flatMap(({ name, says: [says = ""] }): Claim[] => {
    const [, whose, old] = /^I’m waiting for (\w|my)(?:’s)?( old key)?\.$/.exec(says) ?? [];
    const { key, owner = "" } = queue.find((one) => one.key === truth.watched.get(name)) ?? {};
    if (whose === undefined || key === undefined) return [];
    // The key of a client that has stopped is old only once that client has come back with another.
    const current = truth.identities.get(owner) ?? key;
    const hasStopped = truth.identities.get(owner) == null;
    return [
      [
        `${name}: ${says}`,
        owner === (whose === "my" ? name : whose) && (hasStopped || (old !== undefined) === (current !== key)),
      ],
    ];
  });
}

function cells({ shown: { logs, view }, truth, names }: Moment): Claim[] {
  return logs.flatMap(({ id, cells: faces }) =>
    faces.flatMap((cell): Claim[] => {
      const member = truth.member(id);
      const entry = member?.log.find(({ index }) => index === cell.index);
      if (member === undefined || entry === undefined || entry.data.length === 0) return [];
      const words = `${cell.verb[0]} ${cell.name}`;
      // A key's name grows when another key with the same end appears, and a terminal gets a number beside a second.
      const kept = `${cell.verb[0]} ${letterOf(cell.name).split("/").at(-1)}`;
      const first = names.get(cell.id) ?? kept;
      names.set(cell.id, first);
      return [
        [words, entry.term === cell.term && isTrueName(cell, entry, truth, view.lab?.lock)],
        [`${words} is not called ${first === kept ? "otherwise" : first} elsewhere`, first === kept],
        [`${words} has the mark ${cell.outcome}`, isTrueOutcome(cell, entry, member, truth)],
      ];
    }),
  );
}

/** A request's token sets out before its entry exists. */
function tokens({ shown: { tokens: faces, hops, logs, view }, names }: Moment): Claim[] {
  const short = (text: string): string => text.replace(/\S+$/, (name) => letterOf(name).split("/").at(-1) ?? "").trim();
  for (const { id, kind, chain } of hops) {
    const text = faces.find((token) => token.id === id)?.text;
    if (text && ["ask", "forward", "copy"].includes(kind) && view.etcd?.legs.get(id)?.cause?.is !== "catch-up")
      names.set(`token ${chain} ${kind}`, short(text));
  }
  const all = logs.flatMap((log) => log.cells);
  return [...(view.etcd?.legs.values() ?? [])].flatMap(({ chain, kind, entry, cause }): Claim[] => {
    const text = names.get(`token ${chain} ${kind}`);
    const cell = all.find(({ id }) => id === entry);
    const isCatchUp = (cause ?? view.etcd?.legs.get(chain)?.cause)?.is === "catch-up";
    if (text === undefined || cell === undefined || isCatchUp) return [];
    const words = short(`${cell.verb.at(-1)} ${cell.name}`);
    return [[`the token “${text}” becomes “${words}”`, text === words]];
  });
}

function counts({ shown: { members, chain }, truth }: Moment): Claim[] {
  return members.flatMap(({ id, count, term, look, tally }): Claim[] => {
    const member = truth.member(id);
    if (count === null || member === undefined) return [];
    const text = `${id}: ${count.figure[0]} ${count.what[0]}`;
    const shown = Number.parseInt(count.figure[0] ?? "");
    if (look === "candidate") {
      const granted = member.votes.filter(([, isGranted]) => isGranted).length;
      return [
        [text, member.term === term && shown === granted && tally.filter((one) => one === "granted").length === shown],
      ];
    }
    const isOwn = truth.leader === member && count.what[0] !== "committed";
    const index = isOwn ? (chain?.entry?.index ?? 0) : member.commit + Number(count.what[0] === "stuck");
    const confirmed = member.progress.filter((one) => (one.id === id ? member.durable : one.match) >= index).length;
    return [[text, shown === confirmed]];
  });
}

export function roles({
  shown: { members },
  truth,
}: Pick<Moment, "truth"> & { shown: Pick<Shown, "members"> }): Claim[] {
  return members.flatMap(({ id, term, look, note }): Claim[] => {
    const member = truth.member(id);
    const vote = /voted for (n\d)/.exec(note?.wordings[0] ?? "")?.[1];
    if (member === undefined) return [[`${id} looks ${look}`, look === "down"]];
    const leads = look === "paused" || ["leader", "isolated"].includes(look) === (member.role === "leader");
    return [[`${id} looks ${look}`, leads && member.term === term && (vote === undefined || member.vote === vote)]];
  });
}

function store({ shown, truth, queue }: Moment): Claim[] {
  const newest = Math.max(1, ...truth.members.map(({ history }) => history.at(-1)?.main ?? 1));
  const isWhole = shown.store.revision === (truth.history.at(-1)?.main ?? 1) && queue.length <= 5;
  const keys = shown.keys.map(({ id }) => id);
  return [
    [`${shown.store.member}’s store is the newest`, shown.store.revision >= newest],
    [`${queue.length} keys fit`, !isWhole || queue.every(({ key }) => keys.includes(key))],
  ];
}

const CHECKS = [headline, headlineAndSteps, stuckSteps, believers, waiters, cells, tokens, counts, roles, store];

export const claimsOf = (moment: Moment): Claim[] => CHECKS.flatMap((check) => check(moment));
