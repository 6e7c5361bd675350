/** What the bar under the picture and the full timeline say about the present moment, in any system. */
import { languageOf } from "../../../../app/i18n/language.ts";
import { accountFor } from "../../../../app/shared/view/facts.ts";
import type { Mirror } from "../../../../app/shared/view/mirror.ts";
import { liveLanes } from "../../../../app/views/live/timeline/live-lanes.ts";
import { type Band, bandsOf } from "../../../../app/views/stage/timeline/bar-bands.ts";
import { covers } from "../../../../engine/index.ts";
import type { Claim } from "./agreement.ts";
import { type Facts, isSameSet, listed, type Rule, ruleFor } from "./rule.ts";
import type { Truth } from "./truth.ts";

type Known = Omit<Facts, "line">;

/** The members that the cluster has left behind, although they think that they lead. */
const staleLeaders = (truth: Truth): string[] => truth.selfStyledLeaders.filter((id) => id !== truth.leader?.id);

/** Whether no member leads, and exactly these paused and running members think that they do. */
const areLeaderless = (truth: Truth, paused: string[], running: string[]): boolean =>
  truth.leader === undefined &&
  isSameSet([...paused, ...running], staleLeaders(truth)) &&
  isSameSet(
    paused,
    staleLeaders(truth).filter((id) => truth.paused.has(id)),
  );

const arePrimaries = (truth: Truth, ids: string): boolean => isSameSet(listed(ids), truth.selfStyledLeaders);
const areAllReplaced = (truth: Truth): boolean => truth.selfStyledLeaders.every((id) => truth.isReplaced(id));

const staleHolders = ({ truth, queue }: Known): string[] =>
  [...truth.believers].filter((who) => who !== queue[0]?.owner);

const LEADER_BANDS: readonly Rule[] = [
  [/(n\d) leads/, ({ truth }, id) => truth.leader?.id === id && staleLeaders(truth).length === 0],
  [
    /(n\d) leads, (.+) stale/,
    ({ truth }, id, stale) => truth.leader?.id === id && isSameSet(listed(stale), staleLeaders(truth)),
  ],
  [
    /(.+) paused, (.+) without quorum/,
    ({ truth }, paused, alone) => areLeaderless(truth, listed(paused), listed(alone)),
  ],
  [/(.+) paused/, ({ truth }, paused) => areLeaderless(truth, listed(paused), [])],
  [/(.+) without quorum/, ({ truth }, alone) => areLeaderless(truth, [], listed(alone))],
  [/(.+) (?:is primary|are primaries)/, ({ truth }, ids) => arePrimaries(truth, ids) && !areAllReplaced(truth)],
  [/(.+) replaced/, ({ truth }, ids) => arePrimaries(truth, ids) && areAllReplaced(truth)],
  [/nobody/, ({ truth }) => truth.selfStyledLeaders.length === 0],
];

const HOLDER_BANDS: readonly Rule[] = [
  [/(\w) holds/, (facts, who) => facts.queue[0]?.owner === who && staleHolders(facts).length === 0],
  [
    /(\w) holds, (.+) stale/,
    (facts, who, stale) => facts.queue[0]?.owner === who && isSameSet(listed(stale), staleHolders(facts)),
  ],
  [/(.+) stale/, (facts, stale) => facts.queue.length === 0 && isSameSet(listed(stale), staleHolders(facts))],
  [/nobody/, (facts) => facts.queue.length === 0 && staleHolders(facts).length === 0],
];

/** A band without a name would seem to continue the one before it, so no rule knows one. */
function rowClaim(row: string, bands: readonly Band[], rules: readonly Rule[], facts: Known, at: number): Claim {
  const present = bands.filter((band) => band.look !== "asks" && covers(band, at));
  const text =
    present.map(({ look, wordings }) => wordings[0] ?? `a nameless band (${look})`).join(" over ") || "nobody";
  const [pattern, test] = ruleFor(text, rules) ?? [];
  return [
    `the ${row} bar: ${text}`,
    test?.({ ...facts, line: text }, ...(pattern?.exec(text)?.slice(1) ?? [])) ?? false,
  ];
}

export function barClaims(view: Mirror, facts: Known): Claim[] {
  const account = accountFor(view);
  const [holders, leaders] = bandsOf(account, view.at + 1, "en");
  const hasHolder = account.subject === "lock" && !account.isHolderUnknown;
  return [
    rowClaim("leaders’", leaders, LEADER_BANDS, facts, view.at),
    ...(hasHolder ? [rowClaim("holders’", holders, HOLDER_BANDS, facts, view.at)] : []),
  ];
}

export function laneClaims(view: Mirror, { truth }: Known): Claim[] {
  const lanes = liveLanes(view, view.at + 1, languageOf("en"));
  const present = lanes.flatMap(({ of, name, main, bands }) =>
    bands.flatMap((band) => (covers(band, view.at) ? { ...band, of, name, main } : [])),
  );
  const named = (kinds: RegExp): string[] =>
    present.flatMap(({ kind, label }) => (kinds.test(kind) ? (/^n\d/.exec(label)?.[0] ?? `“${label}”`) : []));
  const leaders = named(/^(?:leader|primary|stale-leader)$/);
  const stale = named(/^stale-leader$/);
  const faults = present.flatMap(({ kind, name, main }): Claim[] => {
    if (!main || view.etcd?.console) return [];
    if (kind === "paused") return [[`${name}’s lane says paused`, truth.paused.has(name)]];
    return kind === "down"
      ? [[`${name}’s lane says down`, truth.crashed.has(name) || truth.member(name) === undefined]]
      : [];
  });
  return [
    [`the lanes have the leaders ${leaders.join()}`, isSameSet(leaders, truth.selfStyledLeaders)],
    ...stale.map((id): Claim => [`the lanes call ${id} stale`, id !== truth.leader?.id]),
    ...faults,
  ];
}
