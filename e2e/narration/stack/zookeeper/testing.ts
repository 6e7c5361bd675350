/** A run on ZooKeeper whose picture is checked against the servers at every change. */
import type { CellContent } from "../../../../app/views/stage/stack/picture/content.ts";
import { isEqual } from "../../../../engine/base/share.ts";
import type { RunSpec } from "../../../../engine/index.ts";
import { envelopeOf } from "../../../../engine/replica/envelope.ts";
import { decodeCommand } from "../../../../engine/systems/zookeeper/core/command.ts";
import { believers } from "../agreement.ts";
import { isTrue } from "../rule.ts";
import { sentencesIn } from "../sentences.ts";
import { shownIn } from "../shown.ts";
import { Watched } from "../testing.ts";
import { ZOOKEEPER_RULES } from "./rules.ts";
import { ZooKeeperTruth } from "./truth.ts";

/** The steps that etcd's contract checks, because they are shared, and those that state nothing about the run. */
const SHARED_STEPS =
  /^(?:\w asks|the leader (?:copies|sends|is gone)|a majority commits|n\d confirms|no znode changes)/;
const OTHER_SYSTEMS = /\b(?:terms?|vot\w+|candidate|leases?|revision|keys?|epoch|zxid)\b/i;

export class WatchedZooKeeper extends Watched {
  declare readonly truth: ZooKeeperTruth;

  constructor(spec: RunSpec) {
    super(spec, ZooKeeperTruth);
  }

  override async check() {
    const { truth, names } = this;
    await truth.read();
    const shown = this.distort(shownIn(this.view));
    const queue = [...truth.znodes].flatMap(([key, { owner, isDeleted }]) =>
      isDeleted ? [] : { key, owner, holderIdentity: key },
    );
    const steps = shown.steps.filter(
      ({ state, text }) => shown.chain !== null && state === "done" && !SHARED_STEPS.test(text),
    );
    for (const line of [shown.title, shown.detail, ...steps.map(({ text }) => text)])
      for (const text of sentencesIn(line)) this.claim(text, isTrue(text, { truth, queue, line }, ZOOKEEPER_RULES));
    for (const claim of believers({ shown, truth, queue, names })) this.claim(...claim);
    const cards = shown.keys.map(({ id, letter }) => `${letter} ${id}`).join();
    this.claim(
      `the znodes are ${cards}`,
      queue.length > 4 || cards === queue.map(({ key, owner }) => `${owner} ${key}`).join(),
    );
    if (shown.chain?.kind === "election")
      this.claim(
        `“${shown.title}” tells of the election`,
        /^(?:The ensemble|n\d is the new|Two leaders|\w is disconnected)/.test(shown.title),
      );
    const words = [
      shown.title,
      shown.detail,
      ...[...shown.steps, ...shown.tokens].map(({ text }) => text),
      ...shown.members.flatMap(({ label, note, count }) => [label, note?.wordings[0], count?.what[0]]),
      ...shown.logs.flatMap(({ cells }) => cells.map(({ label }) => label)),
      ...shown.cards.map(({ says }) => says[0]),
    ];
    for (const text of words)
      if (OTHER_SYSTEMS.test(text ?? "")) this.claim(`“${text}” is in ZooKeeper’s words`, false);
    for (const { id, cells } of shown.logs) for (const cell of cells) this.checkCell(id, cell);
  }

  checkCell(server: string, { index, verb: [verb], name, isDimmed }: CellContent) {
    const { truth } = this;
    const { log = [] } = truth.member(server) ?? {};
    const entry = log.find((one) => one.index === index);
    const text = `the cell ${verb} ${name}${isDimmed ? ", dimmed" : ""}`;
    if (entry === undefined) return;
    if (entry.data.length === 0) return this.claim(text, verb === "no-op" && isDimmed === true);
    const commandIn = (one: typeof entry) => envelopeOf(one).command.as(decodeCommand);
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
    this.claim(text, isNamed && isDimmed === (isRepeat || body.type === "renew"));
  }
}
