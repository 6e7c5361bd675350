/** What a lock's close-up says about the clients, the resource and the servers, in any system. */
import { languageOf } from "../../../../app/i18n/language.ts";
import { accountFor, clusterOf } from "../../../../app/shared/view/facts.ts";
import { rowsOf } from "../../../../app/shared/view/lock-facts.ts";
import type { Mirror } from "../../../../app/shared/view/mirror.ts";
import { memberModel } from "../../../../app/views/stage/cluster/model.ts";
import { cardModel, clientRows, hasLock } from "../../../../app/views/stage/lock/card-model.ts";
import { STORY_MESSAGES } from "../../../../app/views/stage/words/messages.ts";
import { checksTokens, clientName } from "../../../../engine/index.ts";
import type { Claim } from "./agreement.ts";
import type { Facts } from "./rule.ts";

type Known = Omit<Facts, "line">;

export function clientClaims(view: Mirror, { truth, queue }: Known): Claim[] {
  const { lab } = view;
  if (lab === null || !hasLock(lab) || lab.isHolderUnknown) return [];
  const [first] = queue;
  const entries = rowsOf(lab).flatMap(({ holds, client }): Claim[] => {
    const who = client && clientName(client.id);
    return holds && who ? [[`the close-up’s entry of ${who} holds`, first?.owner === who]] : [];
  });
  const cards = clientRows(lab).flatMap((row): Claim[] => {
    const who = clientName(row.client.id);
    const { text, isTrue, isDown } = cardModel(languageOf("en"), lab, accountFor(view), row, null);
    const belief = truth.believers.has(who) ? who === first?.owner : undefined;
    const rival = /\b(\w)(?: left behind)? holds it/.exec(text[1])?.[1];
    const isRight = isTrue === belief && isDown === truth.crashed.has(who) && (rival ?? first?.owner) === first?.owner;
    return [[`the close-up’s card of ${who}: ${text.join(" ")}`, isRight]];
  });
  return [...entries, ...cards];
}

/** A resource that is set to check tokens checks nothing if its clients send none. */
export function resourceClaims({ lab }: Mirror, { truth }: Known): Claim[] {
  if (!lab?.resource || truth.lastToken === undefined) return [];
  const checks = checksTokens(lab);
  return [
    [`the resource checks ${checks ? "" : "no "}tokens`, checks === (truth.isFenced && truth.lastToken !== null)],
  ];
}

export function serverClaims(view: Mirror, { truth }: Known): Claim[] {
  const cluster = clusterOf(view);
  return cluster.members.flatMap((member): Claim[] => {
    const { id, look, note } = memberModel(member, cluster, STORY_MESSAGES.en);
    const text = `the close-up’s ${id} looks ${look}`;
    if (look === "leader") return [[text, id === truth.decidingLeader]];
    if (look === "paused") return [[text, truth.paused.has(id)]];
    if (look === "down") return [];
    // A replaced primary has its role, and no crown.
    const leads = member.host === undefined && truth.selfStyledLeaders.includes(id);
    return [[[text, note].filter(Boolean).join(", "), leads === (look === "isolated") && id !== truth.decidingLeader]];
  });
}
