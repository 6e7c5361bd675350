/** A run on Redis whose picture is checked against the servers at every change. */
import { MS, type RunSpec } from "../../../../engine/index.ts";
import { WALL_AT_START } from "../../../../engine/sim/clock.ts";
import { believers } from "../agreement.ts";
import { isTrue } from "../rule.ts";
import { sentencesIn } from "../sentences.ts";
import { type Shown, shownIn } from "../shown.ts";
import { Watched } from "../testing.ts";
import { isCommand, REDIS_RULES } from "./rules.ts";
import { RedisTruth } from "./truth.ts";

/** These steps say how Redis works. Whether a replica has the write is checked with the cells. */
const EXPLANATIONS = new Set(["it answers at once", "the sentinel waits 0.45 s", "no replica has it"]);

export class WatchedRedis extends Watched {
  declare readonly truth: RedisTruth;

  constructor(spec: RunSpec) {
    super(spec, RedisTruth);
  }

  override async check() {
    const { truth, names } = this;
    await truth.read();
    const shown = this.distort(shownIn(this.view));
    const primary = shown.store.member!;
    const queue = this.queueOn(primary);
    const steps = shown.steps.filter(({ state }) => shown.chain !== null && state !== "now" && state !== "to-come");
    for (const line of [shown.title, shown.detail, shown.beside, ...steps.map(({ text }) => text)])
      for (const text of sentencesIn(line))
        this.claim(text, EXPLANATIONS.has(text) || isTrue(text, { truth, queue, line }, REDIS_RULES));
    for (const claim of believers({ shown, truth, queue, names })) this.claim(...claim);
    this.claim(
      `${primary}’s store is a primary’s`,
      truth.server(primary)?.isPrimary === true || truth.servers.every(({ isPrimary }) => !isPrimary),
    );
    this.claim(`the store has the key of “${shown.keys[0]?.letter}”`, shown.keys[0]?.letter === truth.ownerOn(primary));
    const isFailover = /^(?:The primary|The sentinel cannot|n\d is (?:the new|a replica))/.test(shown.title);
    if (shown.chain !== null)
      this.claim(`“${shown.title}” tells the event of its steps`, isFailover === (shown.chain.kind === "failover"));
    this.checkLanes(shown);
  }

  queueOn(primary: string) {
    const { truth } = this;
    const key = truth.keyOn(primary);
    const endsAt = this.view.lab!.lab === "redis-timestamp" ? Number(key?.value) : (key?.expireAt ?? Infinity);
    const isLive = key !== undefined && endsAt * MS - WALL_AT_START > truth.at;
    return isLive ? [{ key: "lock", owner: truth.ownerOn(primary), holderIdentity: key.value }] : [];
  }

  checkLanes({ members, logs }: Shown) {
    const { truth } = this;
    for (const { id, role, count, term } of members) {
      const server = truth.server(id);
      const own =
        id === "s1" ? "sentinel" : members.length === 1 ? "server" : server?.isPrimary ? "primary" : "replica";
      this.claim(
        `${id} is ${role}`,
        term === null && role === (truth.crashed.has(id) ? "crashed" : truth.paused.has(id) ? "paused" : own),
      );
      if (id !== "s1")
        this.claim(
          `${id}: ${count?.figure[0]} ${count?.what[0]}`,
          count?.figure[0] === (truth.ownerOn(id) ?? "no key"),
        );
    }
    const cells = logs.flatMap((log) => log.cells);
    for (const {
      id,
      verb: [verb = ""],
      name,
      isSolid,
    } of cells) {
      const hasHappened =
        verb === "expired"
          ? truth.deletions.some(({ owner, why }) => owner === name && why === "expired")
          : truth.executed.some(({ who, words }) => who === name && isCommand(verb, words));
      this.claim(`the cell ${verb} ${name}`, hasHappened);
      this.claim(
        `${verb} ${name} is ${isSolid ? "solid" : "dashed"}`,
        isSolid === cells.filter((one) => one.id === id).length > 1,
      );
    }
  }
}
