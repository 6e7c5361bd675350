/** The headline's rules that concern the steps under it, in any run on etcd. */
import { nameOf, type ProcessId } from "../../../../engine/index.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { type Chain, currentStep, isCommitted, ofKind, wakingLegs } from "../model/chain.ts";
import { requestOf } from "../systems/etcd/write-chain.ts";
import { diskNews, memberStall, stallText } from "../../stage/waits/stalls.ts";
import { waitOf } from "../../stage/waits/waits.ts";
import type { Facts, Headline } from "./rule.ts";

const MESSAGES = defineMessages({
  en: {
    catchesUp: (id: string) => `The leader brings ${id} up to date.`,
    wasBehind: (id: string) => `${id}’s log had fallen behind.`,
  },
  zh: {
    catchesUp: (id) => `领导者帮 ${id} 追上进度。`,
    wasBehind: (id) => `${id} 的日志之前落后了。`,
  },
});

export const isStuck = (chain: Chain | null): boolean => chain !== null && currentStep(chain)?.state === "stuck";

export function catchingUp({ view, language, chain }: Facts): Headline | null {
  const follower = chain?.kind === "catch-up" ? chain.legs[0]?.to : undefined;
  if (follower === undefined) return null;
  const { catchesUp, wasBehind } = MESSAGES[language.lang];
  const name = nameOf(view, follower, "title");
  return { title: catchesUp(name), detail: wasBehind(name) };
}

/** Whether a fault holds the steps up, or has ended them. */
export function hasStopped(chain: Chain): boolean {
  return ["stuck", "failed"].includes(currentStep(chain)?.state ?? "");
}

/** Whatever the title is, the reason why the steps have stopped takes the place of its detail. An election needs none. */
export function stoppedSteps(facts: Facts, rest: () => Headline): Headline | null {
  const { chain } = facts;
  if (chain === null || chain.kind === "election" || !hasStopped(chain)) return null;
  const reason = requestStall(facts, chain) ?? (isStuck(chain) ? otherReason(facts, chain) : null);
  return reason === null ? null : { ...rest(), detail: reason, isRunOn: false, isReason: true };
}

/** Null unless the client still waits for the answer to this chain's request. */
function requestStall({ view, language }: Facts, { legs, entry }: Chain): string | null {
  const request = requestOf(view, legs);
  const wait = request && !isCommitted(entry) ? waitOf(view, request.client) : null;
  return wait !== null && wait.request?.id === request?.id ? stallText(view, wait, language) : null;
}

function otherReason(facts: Facts, chain: Chain): string | null {
  const { view, language, election } = facts;
  if (currentStep(chain)?.name === "wakes") return watcherStall(facts, chain);
  const ofCluster = (election?.wonAt === null ? election : diskNews(view, language))?.detail;
  const member = memberOf(chain);
  return ofCluster ?? (member && memberStall(view, member, language));
}

function watcherStall({ view, language }: Facts, { legs }: Chain): string | null {
  const told = wakingLegs(legs).map(({ to }) => to);
  const watchers = [...(view.etcd?.watches.values() ?? [])].map(({ client }) => client);
  const waits = (told.length > 0 ? told : watchers).flatMap((client) => waitOf(view, client) ?? []);
  return waits.map((wait) => stallText(view, wait, language)).find(Boolean) ?? null;
}

/** The member that should act next: the follower that is behind, the leader that has the entry, or the one last asked. */
function memberOf({ kind, legs }: Chain): ProcessId | null {
  if (kind === "catch-up") return legs[0]?.to ?? null;
  return ofKind(legs, "copy")[0]?.from ?? ofKind(legs, "ask", "forward", "read", "propose").at(-1)?.to ?? null;
}
