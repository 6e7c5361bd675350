/** The contract of ZooKeeper's picture. */
import type { CellContent } from "../../../../../app/views/picture/model/content.ts";
import { isEqual } from "../../../../../engine/base/share.ts";
import { envelopeOf } from "../../../../../engine/replica/envelope.ts";
import { decodeCommand, type ZkCommand } from "../../../../../engine/systems/zookeeper/core/command.ts";
import { type Claim, type Moment, newsOnce, sentences } from "../agreement.ts";
import { believers, expiryStamps, setbacks, waiters } from "../cards.ts";
import type { Contract } from "../contract.ts";
import { labFault } from "../faults.ts";
import { shownIn } from "../shown.ts";
import type { LogEntry } from "../truth.ts";
import { ZOOKEEPER_RULES } from "./rules.ts";
import { stepClaims } from "./steps.ts";
import { ZooKeeperTruth } from "./truth.ts";

type Known = Moment<ZooKeeperTruth>;

const OTHER_SYSTEMS = /\b(?:terms?|vot\w+|candidate|leases?|revision|keys?|epoch|zxid)\b/i;

function znodes({ shown, queue }: Known): Claim[] {
  const cards = shown.keys.map(({ id, letter }) => `${letter} ${id}`).join();
  const expected = queue.map(({ key, owner }) => `${owner} ${key}`).join();
  return [[`the znodes are ${cards}`, queue.length > 4 || cards === expected]];
}

function election({ shown: { chain, title } }: Known): Claim[] {
  const isAboutIt = /^(?:The ensemble|n\d is the new|Two leaders|\w is disconnected)/.test(title);
  return chain?.kind === "election" ? [[`“${title}” tells of the election`, isAboutIt]] : [];
}

function ownWords({ shown }: Known): Claim[] {
  const words = [
    shown.title,
    shown.detail,
    ...[...shown.steps, ...shown.tokens].map(({ text }) => text),
    ...shown.members.flatMap(({ label, note, count }) => [label, note?.wordings[0], count?.what[0]]),
    ...shown.logs.flatMap(({ cells }) => cells.map(({ label }) => label)),
    ...shown.cards.flatMap(({ says, description }) => [...says, description]),
  ];
  return words.flatMap((text = ""): Claim[] =>
    OTHER_SYSTEMS.test(text) ? [[`“${text}” is in ZooKeeper’s words`, false]] : [],
  );
}

const commandIn = (entry: LogEntry): ZkCommand => envelopeOf(entry).command.as(decodeCommand);

function cellClaims(
  truth: ZooKeeperTruth,
  server: string,
  { index, verb: [verb], name, isDimmed }: CellContent,
): Claim[] {
  const { log = [] } = truth.member(server) ?? {};
  const entry = log.find((one) => one.index === index);
  const text = `the cell ${verb} ${name}${isDimmed ? ", dimmed" : ""}`;
  if (entry === undefined) return [];
  if (entry.data.length === 0) return [[text, verb === "no-op" && isDimmed === true]];
  const { body } = commandIn(entry);
  const isRepeat = log.some(
    (one) => one.index < index && one.data.length > 0 && isEqual(commandIn(one), commandIn(entry)),
  );
  const verbs = {
    open: "open session",
    renew: "reconnect",
    close: "why" in body && body.why === "expired" ? "expire session" : "close session",
    clean: "clean",
    sync: "sync",
  };
  const isParent = body.type === "write" && "path" in body.call && body.call.path === "/locks";
  const owner = isParent ? "/locks" : truth.sessionOwners.get("session" in body ? body.session : "");
  const isNamed = verb === (body.type === "write" ? body.call.call : verbs[body.type]) && name === (owner ?? name);
  return [[text, isNamed && isDimmed === (isRepeat || body.type === "renew")]];
}

export const ZOOKEEPER: Contract<ZooKeeperTruth> = {
  Truth: ZooKeeperTruth,
  shownIn,
  queueOf: (truth) =>
    [...truth.znodes].flatMap(([key, { owner, deletedAt }]) =>
      deletedAt === undefined ? { key, owner, holderIdentity: key } : [],
    ),
  steps: stepClaims,
  checks: [
    sentences(ZOOKEEPER_RULES),
    newsOnce,
    believers,
    waiters,
    setbacks(ZOOKEEPER_RULES),
    expiryStamps((truth, who) =>
      truth.hasExpired(who) ? truth.znodes.get(truth.identities.get(who) ?? "")?.deletedAt : undefined,
    ),
    znodes,
    election,
    ownWords,
    ({ shown, truth }) => shown.logs.flatMap(({ id, cells }) => cells.flatMap((cell) => cellClaims(truth, id, cell))),
  ],
  faultFor: labFault,
};
