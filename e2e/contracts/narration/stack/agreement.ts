/** The parts of the picture must agree with each other, and with the members' own state. */
import { lastMove } from "../../../../app/views/picture/model/chain.ts";
import { MS } from "../../../../engine/index.ts";
import { brokenTextsIn } from "../broken-values.ts";
import { isTrueName, isTrueOutcome } from "./cells.ts";
import type { Told } from "./contract.ts";
import { type Facts, isTrue, letterOf, type Rule, sentencesIn } from "./rule.ts";
import type { Shown } from "./shown.ts";
import { quotes } from "./store-rules.ts";
import type { Truth } from "./truth.ts";

/** What the picture says or implies, and whether that is true. */
export type Claim = readonly [text: string, isTrue: boolean];

export interface Moment<Known = Truth, Picture = Shown> extends Omit<Facts<Known>, "line"> {
  readonly shown: Picture;
  /** The words that each entry, and each chain's token, had when it was first seen. */
  readonly names: Map<string, string>;
  readonly news: Map<string, "shown" | "over">;
  /** Since when each client has waited in vain for one thing. */
  readonly stalledSince: Map<string, { readonly what: string; readonly at: number }>;
}

/** Judges each sentence of the headline, and of the words beside a lock's only key. */
export function sentences<Known>(rules: readonly Rule<Known>[], hasBeside = false): (moment: Moment<Known>) => Claim[] {
  return ({ shown: { title, detail, beside }, ...facts }) =>
    [title, detail, hasBeside ? beside : ""].flatMap((line) =>
      sentencesIn(line).map((sentence): Claim => [sentence, isTrue(sentence, { ...facts, line }, rules)]),
    );
}

const NEWS = /^n\d (?:is elected for term \d+|is the new (?:leader|primary)|has restarted)|^n\d’s last write is lost/;

/** News that has left the headline may come back only if its event has happened again. */
export function newsOnce({ shown: { title, detail }, truth, news }: Moment): Claim[] {
  const told = [title, detail]
    .flatMap((line) => NEWS.exec(line)?.[0] ?? [])
    .map((words) => `${words}, at ${truth.takenOverAt}`);
  const claims = told.map((words): Claim => [`“${words}” is told once`, news.get(words) !== "over"]);
  for (const words of news.keys()) news.set(words, "over");
  for (const words of told) news.set(words, "shown");
  return claims;
}

/** No text may hold a value that a program has failed to compute. */
export function wellFormed(shown: Told & Partial<Shown>): Claim[] {
  const { title, detail, steps, tokens: faces, members, logs, cards, keys, beside } = shown;
  return brokenTextsIn([title, detail, steps, faces, members, logs, cards, keys, beside]).map((text) => [text, false]);
}

// A title may name the faults first.
const ELECTING =
  /(?:^|\. )(?:The cluster has no leader|n\d starts|n\d hands over|Several members|A split vote|n\d is elected|Two leaders)/;
const BLOCKED =
  /(?:^|\. )(?:No write can commit|n\d waits for its disk, and|The cluster has no quorum|n\d has lost its quorum|The leader, n\d, is paused|Writes wait)/;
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
  if (view.lab !== null && chain?.entry?.stage === "lost" && /^n\d is elected/.test(title)) return true;
  // A lock's state is the outcome of the request, so only other events are ruled out.
  if (view.lab !== null) return !ELECTING.test(title) && !PAST_DAMAGE.test(title);
  const call = truth.calls.get(first?.cause && "call" in first.cause ? first.cause.call : "");
  const quoted = /“(.+)”(?: to n\d| reached no log| had no effect| has had no answer)?\.$/.exec(title)?.[1];
  if (quoted !== undefined && !title.includes(" = “")) return call !== undefined && quotes(quoted, call);
  if (title.endsWith("but took effect.")) return truth.applied.has(call?.key ?? "");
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
    const confirmed = member.progress.filter(
      (one) => (one.id === id ? member.durable : one.match) >= index && truth.shareEntry(id, one.id, index),
    ).length;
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
    // `marks.ts` checks these two.
    if (look === "removed" || look === "unstarted") return [];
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

export const ETCD_AGREEMENTS = [newsOnce, headlineAndSteps, stuckSteps, cells, tokens, counts, roles, store];
