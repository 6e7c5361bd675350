/** A run whose picture is checked against the members at every change. */
import { languageOf } from "../../../app/i18n/language.ts";
import { specOf } from "../../../app/playback/live/open-url.ts";
import { slowDiskCommand } from "../../../app/playback/store/slowing.ts";
import { laneIds } from "../../../app/shared/view/facts.ts";
import { applyDelta, EMPTY_MIRROR } from "../../../app/shared/view/mirror.ts";
import { linksOf } from "../../../app/views/stage/faults.ts";
import { hasLock } from "../../../app/views/stage/lock/card-model.ts";
import { keyCardsOn } from "../../../app/views/stage/stack/etcd/keys.ts";
import { storeOn } from "../../../app/views/stage/stack/etcd/member-store.ts";
import { etcdStack } from "../../../app/views/stage/stack/etcd/stack.ts";
import { cardContents } from "../../../app/views/stage/stack/picture/card-content.ts";
import type { Rng } from "../../../engine/base/rng.ts";
import {
  clientName,
  type Command,
  isBlockingCall,
  isDown,
  MS,
  type ProcessId,
  type RunSpec,
  SECOND,
} from "../../../engine/index.ts";
import { Run } from "../../../engine/scenario/run.ts";
import { ALL_SYSTEMS } from "../../../engine/scenario/systems.ts";
import { caseNamed } from "../../../engine/story/cases.ts";
import { tablesOf } from "../../../engine/systems/all/views.ts";
import { claimsOf } from "./agreement.ts";
import { namesKey } from "./cells.ts";
import { type Shown, shownIn } from "./shown.ts";
import { keysAfter, Truth } from "./truth.ts";

export const QUEUE = caseNamed("lock-queue").spec;
/** The etcd sandbox without its services. */
export const TERMINALS = specOf({ sandbox: "etcd", services: false }, 7);

export const pick = <Item>(rng: Rng, items: readonly Item[]) => items[rng.between(0, items.length - 1)]!;

export class Watched {
  readonly run;
  readonly truth: Truth;
  view;
  /** A test may plant a mistake in what is shown. */
  distort = (shown: Shown) => shown;
  readonly said = new Set<string>();
  readonly names = new Map<string, string>();
  readonly stalledSince = new Map<ProcessId, { what: string; at: number }>();
  readonly lies = new Map<string, number>();

  constructor(spec: RunSpec, Known = Truth) {
    this.run = new Run(spec, [], undefined, ALL_SYSTEMS);
    this.truth = new Known(this.run);
    this.view = applyDelta(EMPTY_MIRROR, this.run.keyframe());
  }

  async skip(span: number) {
    await this.run.advance(this.run.position.at + span);
    this.view = applyDelta(this.view, this.run.delta());
  }

  /** Looks at each change of a chain, an entry or an election, and twice a second. */
  async watch(span: number) {
    for (let passed = 0; passed < span; passed += 4 * MS) {
      const { candidacies } = this.view;
      const before = tablesOf(this.view);
      await this.skip(4 * MS);
      const now = tablesOf(this.view);
      const hasChanged =
        before?.entries !== now?.entries || before?.legs !== now?.legs || candidacies !== this.view.candidacies;
      if (hasChanged || passed % (500 * MS) === 0) await this.check();
    }
  }

  async check() {
    const { truth, queue, names } = this;
    await truth.read();
    const shown = this.distort(shownIn(this.view));
    for (const [text, isTrue] of claimsOf({ shown, truth, queue, names })) this.claim(text, isTrue);
    this.checkReasons();
    this.checkKeys();
  }

  /** It goes to a terminal that is free. */
  type(text: string) {
    this.run.command({ type: "console", client: this.view.etcd!.console!.id, input: { do: "submit", text } });
  }

  claim(text: string, isTrue: boolean) {
    this.said.add(text);
    if (!isTrue && !this.lies.has(text)) this.lies.set(text, this.view.at);
  }

  /** The lock's keys in the newest store. */
  get queue() {
    const { truth, view } = this;
    if (view.lab === null || !hasLock(view.lab)) return [];
    return keysAfter(truth.history).flatMap(({ key, lease, value, createRevision }) => {
      if (!this.isLocks(key)) return [];
      // A program that ignores a failed grant puts its key without a lease.
      if (view.lab?.lab !== "kube-lease")
        return { key, createRevision, owner: truth.leaseOwners.get(lease) ?? clientName(value) };
      const { holderIdentity } = JSON.parse(value).spec;
      return holderIdentity
        ? { key, createRevision, holderIdentity, owner: truth.leaseOwners.get(holderIdentity) }
        : [];
    });
  }

  isLocks(key: string) {
    const lock = this.view.lab?.lock ?? "";
    return key.startsWith(`${lock}/`) || key.endsWith(lock);
  }

  /** A client that has given up, or has waited in vain for a few seconds, has a reason on its card. */
  checkReasons() {
    const { view, truth } = this;
    const { lab, etcd, at } = view;
    if (lab === null) return;
    const faces = cardContents(view, lab, etcdStack(view, languageOf("en")), "en", true);
    for (const { id, liveness, believes, state } of lab.clients) {
      const who = clientName(id);
      const { stamp, fault } = faces.find((face) => face.id === id)!;
      const request = [...etcd!.requests.values()].findLast(({ client }) => client === id);
      const watch = [...etcd!.watches.values()].findLast((one) => one.client === id && one.state !== "cancelled");
      const { leader } = truth;
      const isUnanswered = request?.outcome === "pending" && !request.isCancelled && !isBlockingCall(request);
      const isDeaf =
        state === "waiting" && watch !== undefined && leader !== undefined && !truth.isLinked(watch.member, leader.id);
      const isWaitingInVain = liveness === "running" && (isUnanswered || isDeaf);
      const since = this.stalledSince.get(id);
      const what = isUnanswered ? request.id : `${watch?.id} ${leader?.id}`;
      if (!isWaitingInVain) this.stalledSince.delete(id);
      else if (since?.what !== what) this.stalledSince.set(id, { what, at });
      const isStalled = isWaitingInVain && since?.what === what && at - since.at > 3 * SECOND;
      const hasGivenUp =
        !isDown(liveness) &&
        !believes &&
        state !== "not-started" &&
        at - (truth.gaveUpAt.get(who) ?? -Infinity) < 400 * MS;
      if (isStalled) this.claim(`${who} has a reason for its wait`, (stamp ?? fault) !== null);
      if (hasGivenUp) this.claim(`${who} has a reason for giving up`, stamp !== null);
    }
  }

  checkKeys() {
    const { view, truth } = this;
    if (view.lab === null) return;
    for (const member of truth.members) {
      const cards = keyCardsOn(view, storeOn(view, view.etcd!, member.id).etcd, "en");
      const expected = member.keys.filter(({ key }) => !hasLock(view.lab!) || this.isLocks(key));
      this.claim(
        `${member.id} has ${cards.length} keys`,
        cards.map(({ id }) => id).join() === expected.map(({ key }) => key).join(),
      );
      for (const [i, { id, name, value, order: revision, entry, holds, lease }] of cards.entries()) {
        const kv = expected[i];
        const made = [...truth.applied.values()].find(({ changes }) => changes[0]?.main === revision);
        const written = made?.changes.find((change) => change.kv.key === id)?.kv;
        const isItsValue = value === null || (value === kv?.value && revision === kv.modRevision);
        this.claim(`card ${name}`, namesKey(name, id, truth, view.lab.lock));
        this.claim(
          `${name} ${value} revision ${revision} from entry ${entry}`,
          written !== undefined && made?.index === entry && isItsValue,
        );
        if (holds) this.claim(`${name} holds`, this.queue[0]?.createRevision === kv?.createRevision);
        if (member === truth.leader && lease?.id)
          this.claim(
            `${name} is ${lease.status}`,
            lease.countdown !== null || (member.expiries.get(kv?.lease ?? "") ?? 0) <= truth.at,
          );
        if (lease?.id && lease.countdown)
          this.claim(
            `${name} expires at ${lease.countdown.expiresAt}, ${member.id} says ${member.expiries.get(kv?.lease ?? "")}`,
            lease.countdown.expiresAt === member.expiries.get(kv?.lease ?? ""),
          );
      }
    }
  }

  injectFault(rng: Rng) {
    const { status, lab } = this.view;
    const memberIds = laneIds(this.view);
    const clients = lab?.clients.map(({ id }) => id) ?? [];
    const member = pick(rng, [...memberIds, status.leader ?? memberIds[0]!]);
    const anyone = pick(rng, [member, member, ...clients]);
    const side = [member, ...clients.filter(() => rng.between(0, 2) === 0)];
    const rest = [...memberIds, ...pick(rng, [clients, []])].filter((id) => !side.includes(id));
    this.run.command(
      pick<Command>(rng, [
        { type: "crash", process: anyone },
        { type: "pause", process: anyone },
        { type: "partition", groups: [side, rest] },
        {
          type: "cut",
          links: linksOf(member, [
            pick(
              rng,
              (memberIds.length > 1 ? memberIds : clients).filter((id) => id !== member),
            ),
          ]),
        },
        slowDiskCommand(3 * SECOND, member, this.run.spec.config.disk),
      ]),
    );
  }

  heal() {
    const { members, lab, slow } = this.view;
    this.run.command({ type: "heal" });
    for (const { id } of slow.disks) this.run.command(slowDiskCommand(null, id, this.run.spec.config.disk));
    for (const { id, liveness } of [
      ...members.values(),
      ...(tablesOf(this.view)?.monitors?.values() ?? []),
      ...(lab?.clients ?? []),
    ])
      if (liveness !== "running") this.run.command({ type: isDown(liveness) ? "restart" : "resume", process: id });
  }

  async suffer(rng: Rng, pass: (span: number) => Promise<void>) {
    for (let round = 0; round < 8; round++) {
      if (round % 3 === 2) this.heal();
      else this.injectFault(rng);
      await pass(pick(rng, [20 * MS, SECOND, 3 * SECOND, 10 * SECOND]));
    }
    this.heal();
  }
}
