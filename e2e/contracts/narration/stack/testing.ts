/** The one loop of all the pictures' contracts: a run whose picture is checked against the servers at every change. */
import { specOf } from "../../../../app/playback/live/open-url.ts";
import { applyDelta, EMPTY_MIRROR, type Mirror } from "../../../../app/shared/view/mirror.ts";
import type { Rng } from "../../../../engine/base/rng.ts";
import { type Command, MS, type RunSpec, SECOND } from "../../../../engine/index.ts";
import { Run } from "../../../../engine/run/run.ts";
import { ALL_SYSTEMS } from "../../../../engine/run/systems.ts";
import { caseNamed } from "../../../../engine/story/cases.ts";
import { tablesOf } from "../../../../engine/systems/all/views.ts";
import { IS_LONG_TIER } from "../../../../scripts/test/sample.ts";
import { type Claim, wellFormed } from "./agreement.ts";
import { clientClaims, resourceClaims, serverClaims } from "./close-up.ts";
import type { Contract, Told } from "./contract.ts";
import { pick, repairsOf } from "./faults.ts";
import { markClaims } from "./marks.ts";
import type { Shown } from "./shown.ts";
import { barClaims, laneClaims } from "./timeline.ts";
import type { Truth } from "./truth.ts";

export const QUEUE = caseNamed("lock-queue").spec;
/** The etcd sandbox without its services. */
export const TERMINALS = specOf({ sandbox: "etcd", services: false }, 7);

/** @param ofLongTier how many seeds the long tier takes. The others take one. */
export function seedsOf(ofLongTier: number) {
  const length = Number(process.env["STACK_SEEDS"] ?? (IS_LONG_TIER ? ofLongTier : 1));
  return Array.from({ length }, (_, i) => i + 1);
}

/** The parts of a live page that are the same beside any picture, or in its place. */
const AROUND_PICTURE = [barClaims, laneClaims, clientClaims, resourceClaims, serverClaims];

export class Watched<Known extends Truth = Truth, Picture extends Told = Shown> {
  readonly contract;
  readonly run;
  readonly truth;
  view;
  /** A test may plant a mistake in what is shown. */
  distort = (shown: Picture) => shown;
  readonly said = new Set<string>();
  /** Each false claim, with the moment at which it was first made. */
  readonly lies = new Map<string, string>();
  /** The views at which `pass` has stopped. */
  readonly played: Mirror[] = [];
  readonly #memory = { names: new Map(), news: new Map(), stalledSince: new Map() };

  constructor(contract: Contract<Known, Picture>, spec: RunSpec) {
    this.contract = contract;
    this.run = new Run(spec, [], undefined, ALL_SYSTEMS);
    this.truth = new contract.Truth(this.run);
    this.view = applyDelta(EMPTY_MIRROR, this.run.keyframe());
  }

  async skip(span: number) {
    const until = this.run.position.at + span;
    do await this.run.advance(until);
    while (this.run.position.at < until);
    this.view = applyDelta(this.view, this.run.delta());
  }

  /** Looks at each change of a chain, an entry, an election or the queue's length, and twice a second. */
  async watch(span: number) {
    for (let passed = 0; passed < span; passed += 4 * MS) {
      const { candidacies, lab } = this.view;
      const before = tablesOf(this.view);
      await this.skip(4 * MS);
      const now = tablesOf(this.view);
      const hasChanged =
        before?.entries !== now?.entries ||
        before?.legs !== now?.legs ||
        candidacies !== this.view.candidacies ||
        lab?.queue.length !== this.view.lab?.queue.length;
      if (hasChanged || passed % (500 * MS) === 0) await this.check();
    }
  }

  async moment() {
    const { contract, truth } = this;
    await truth.read();
    const shown = this.distort(contract.shownIn(this.view));
    const queueAt = (at: number) => contract.queueOf(truth, shown, at);
    return { shown, truth, queue: contract.queueOf(truth, shown), queueAt, ...this.#memory };
  }

  async check() {
    const { steps, checks } = this.contract;
    const moment = await this.moment();
    const { shown, truth } = moment;
    // An incident's rows take the place of the steps, and belong to no chain.
    const ofSteps = shown.chain === null ? [] : steps(shown, truth);
    const ofPicture = [
      ...wellFormed(shown),
      ...markClaims(shown, truth),
      ...ofSteps,
      ...checks.flatMap((check) => check(moment)),
    ];
    for (const claim of [...ofPicture, ...AROUND_PICTURE.flatMap((check) => check(this.view, moment))])
      this.#note(claim, shown);
  }

  #note([text, isTrue]: Claim, { title, steps }: Told) {
    this.said.add(text);
    if (isTrue || this.lies.has(text)) return;
    this.lies.set(
      text,
      `at ${this.view.at / SECOND} s: ${title} ${steps.map((step) => `${step.state}: ${step.text}`).join(", ")}`,
    );
  }

  command(...commands: readonly Command[]) {
    for (const command of commands) this.run.command(command);
  }

  /** It goes to a terminal that is free. */
  type(text: string) {
    this.command({ type: "console", client: this.view.etcd!.console!.id, input: { do: "submit", text } });
  }

  injectFault(rng: Rng) {
    this.command(...this.contract.faultFor(rng, this.view, this.run.spec.config));
  }

  heal() {
    this.command(...repairsOf(this.view, this.run.spec.config));
  }

  /** Watches, and keeps the view for `afterSeeking`. */
  async pass(span: number) {
    await this.watch(span);
    this.played.push(this.view);
    await this.skip(MS);
  }

  /** The faults come in pairs, and each pair is repaired. */
  async suffer(rng: Rng, pass = (span: number) => this.pass(span)) {
    for (let round = 0; round < 8; round++) {
      if (round % 3 === 2) this.heal();
      else this.injectFault(rng);
      await pass(pick(rng, [20 * MS, SECOND, 3 * SECOND, 10 * SECOND]));
    }
    this.heal();
  }

  /** The false claims, and the commands that led to them. A contract that has read next to nothing has proved nothing. */
  failures(leastSaid = 8) {
    const lies = Array.from(this.lies, ([text, when]) => `${text} (${when})`);
    if (lies.length === 0) return this.said.size > leastSaid ? "" : `Only ${this.said.size} claims were checked`;
    const commands = this.run.commands.map(
      ({ at, command }) => `${at / SECOND} ${JSON.stringify(command).replace(/"\w+":|"/g, "")}`,
    );
    return [...lies, `after ${commands.join(" ")}`].join("\n");
  }

  /** Each view that `pass` has kept, with the picture's tables as a seek to that moment rebuilds them. */
  afterSeeking() {
    return this.played.toReversed().map((view) => {
      this.run.seek(view.at);
      return { played: tablesOf(view), rebuilt: tablesOf(applyDelta(EMPTY_MIRROR, this.run.keyframe())) };
    });
  }
}

const NEXT_NAMES: Record<string, string> = { A: "B", B: "C", C: "A", n1: "n2", n2: "n3", n3: "n1" };

/** Plants wrong names in the steps, and returns the false steps that the contract has let pass, and their number. */
export async function missedWrongNames<Known extends Truth, Picture extends Told>(
  watched: Watched<Known, Picture>,
  play: () => Promise<void>,
) {
  const planted = new Set<string>();
  const missed = new Set<string>();
  watched.distort = (shown) => {
    if (shown.chain === null) return shown;
    const steps = shown.steps.map((step) => ({
      ...step,
      text: step.text.replace(/\b(?:[ABC]|n[123])\b/, (name) => NEXT_NAMES[name]!),
    }));
    const verdicts = watched.contract.steps({ ...shown, steps }, watched.truth);
    for (const [i, [text, isTrue]] of verdicts.entries()) {
      if (steps[i]!.text === shown.steps[i]!.text) continue;
      planted.add(text);
      if (isTrue) missed.add(text);
    }
    return { ...shown, steps };
  };
  await play();
  return { missed: [...missed], planted: planted.size };
}
