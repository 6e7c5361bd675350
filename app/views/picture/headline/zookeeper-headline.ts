/** The headline above ZooKeeper's picture. */
import { clientName, type Micros, present, SECOND } from "../../../../engine/index.ts";
import { defineMessages } from "../../../i18n/messages.ts";
import { everLed } from "../../../shared/view/facts.ts";
import { ofKind } from "../model/chain.ts";
import { letterOf } from "../model/client-model.ts";
import { hasChangedLeader } from "../systems/raft/choose-chain.ts";
import { isOfOldZnodes, meaningOfChain, zooKeeperOf } from "../systems/zookeeper/entries.ts";
import { stoppedAtDisconnect, zooKeeperTrouble } from "../systems/zookeeper/programs.ts";
import { queueNews } from "../../stage/waits/setbacks.ts";
import { factsOf, firstOf, type HeadlineOf } from "./choose.ts";
import * as damage from "./damage-rules.ts";
import {
  handover,
  holderRemark,
  isResultNews,
  type LockFacts,
  lockFactsOf,
  lockState,
  setback,
  twoLeaders,
} from "./lock-rules.ts";
import type { Headline, Rule } from "./rule.ts";
import { catchingUp } from "./step-rules.ts";
import { harmlessLoss, strandedWrite } from "./stranded-rules.ts";

const MESSAGES = defineMessages({
  en: {
    stops: (who: string) => `${who} is disconnected, and stops. Its znode stays.`,
    unsure: (who: string) => `${who} cannot know that its session will survive, so it lets go.`,
    noLeader: "The ensemble has no working leader.",
    noQuorum: "The ensemble has no quorum.",
    drops: "A server that misses its leader drops its clients. Their znodes stay.",
    newLeader: (id: string) => `${id} is the new leader.`,
    hasAll: "It has every committed znode, and restarts the sessions’ timers.",
    isFirst: (who: string) => ` ${who}’s znode is still first.`,
    expired: (who: string, isOld: boolean) => `${who}’s ${isOld ? "old " : ""}session has expired.`,
    throughLog: "Its znode is deleted once a majority has that in the log.",
    orphan: (who: string) => `${who}’s old znode blocks the lock`,
    dead: (who: string) => `${who} has crashed, but its znode blocks the lock`,
    untilExpiry: "It stays until its session ends.",
  },
  zh: {
    stops: (who) => `${who} 连接断开，于是停手。它的 znode 还在。`,
    unsure: (who) => `${who} 无法知道会话能否保住，所以放弃这把锁。`,
    noLeader: "集群没有能工作的领导者。",
    noQuorum: "集群失去了多数派。",
    drops: "发现领导者不在的服务器会断开客户端，它们的 znode 保留。",
    newLeader: (id) => `${id} 是新的领导者。`,
    hasAll: "它拥有所有已提交的 znode，并让各个会话重新计时。",
    isFirst: (who) => `${who} 的 znode 仍排第一。`,
    expired: (who, isOld) => `${who} 的${isOld ? "旧" : ""}会话已到期。`,
    throughLog: "多数派把这件事写入日志之后，它的 znode 才被删除。",
    orphan: (who) => `${who} 遗留的 znode 占着锁`,
    dead: (who) => `${who} 已宕机，但它的 znode 占着锁`,
    untilExpiry: "它会一直留到会话结束。",
  },
});

/** How long an expiry can be the headline after it has been applied. */
const EXPIRY_SHOWN: Micros = SECOND;

const RULES: readonly Rule<LockFacts>[] = [
  strandedWrite,
  // Something has been damaged.
  damage.refusedWrite,
  damage.pastDamage,
  damage.wrongBelievers,
  // The servers are in trouble, or have just been.
  lostQuorum,
  stoppedHolder,
  setback(zooKeeperTrouble),
  harmlessLoss,
  twoLeaders,
  changeOfLeader,
  // Something is happening.
  catchingUp,
  expiredSession,
  handover,
  // The state of things.
  blockingZnode,
  lockState,
];

export const zooKeeperHeadline: HeadlineOf = (...given) =>
  firstOf(RULES, present(lockFactsOf(factsOf(...given)), "lock clients"));

function lostQuorum(facts: LockFacts): Headline | null {
  const { hasQuorum, leader } = facts.view.status;
  return hasQuorum || leader !== null ? null : changeOfLeader(facts);
}

/** ZooKeeper keeps the znode through an election, but a careful client does not rely on that. */
function stoppedHolder({ view, lab, language, chain }: LockFacts): Headline | null {
  const { client: id, identity } = lab.queue[0] ?? {};
  const owner = lab.clients.find((one) => one.id === id);
  if (!id || !owner || !stoppedAtDisconnect(view, owner) || (chain !== null && chain.kind !== "election")) return null;
  const isItsTurn = lab.believed.findLast(({ client }) => client === id)?.identity === identity;
  if (!isItsTurn || zooKeeperOf(view).libraries.get(id)?.connectedAt !== null) return null;
  const { stops, unsure } = MESSAGES[language.lang];
  return {
    title: stops(clientName(id)),
    detail: unsure(clientName(id)),
    isReason: chain !== null,
  };
}

function changeOfLeader(facts: LockFacts): Headline | null {
  const { view, lab, language } = facts;
  const messages = MESSAGES[language.lang];
  const { leader, hasQuorum, since } = view.status;
  const wonAt = view.candidacies.findLast(({ outcome, pre }) => outcome === "won" && !pre)?.to ?? 0;
  if (!everLed(view) || (leader !== null && !(hasChangedLeader(view) && isResultNews(facts, wonAt)))) return null;
  const event = leader !== null ? messages.newLeader(leader) : hasQuorum ? messages.noLeader : messages.noQuorum;
  const first = lab.clients.find(({ id }) => id === lab.queue[0]?.client);
  const held = holderRemark(facts, since);
  const remark = held === "" || first?.standing === "holder" ? held : messages.isFirst(letterOf(first?.id));
  return { title: event + remark, detail: leader === null ? messages.drops : messages.hasAll, event };
}

function expiredSession({ view, language, chain }: LockFacts): Headline | null {
  if (chain?.kind !== "expiry" || chain.entry?.stage === "lost") return null;
  // A slow server may tell its watcher seconds after the znode has gone, which brings the steps back.
  if (view.at > (ofKind(chain.legs, "apply")[0]?.start ?? view.at) + EXPIRY_SHOWN) return null;
  const meaning = meaningOfChain(view, chain.legs);
  if (meaning.owner === null) return null;
  const { expired, throughLog } = MESSAGES[language.lang];
  return { title: expired(clientName(meaning.owner), isOfOldZnodes(view, meaning)), detail: throughLog };
}

function blockingZnode({ view, language, summary: { verdict } }: LockFacts): Headline | null {
  const { orphan, dead, untilExpiry } = MESSAGES[language.lang];
  if (verdict.is !== "abandoned" && verdict.is !== "dead") return null;
  return {
    title: (verdict.is === "dead" ? dead : orphan)(clientName(verdict.id)),
    detail: queueNews(view, language.lang) ?? untilExpiry,
    topic: "lock",
    event: null,
  };
}
