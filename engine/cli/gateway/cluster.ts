/** The gateway without a page: the world runs in this thread, by Node's timers. */
import { performance } from "node:perf_hooks";
import { clearTimeout, setTimeout } from "node:timers";
import type { Etcd, EtcdOptions, Report, Strike } from "../../../bin/etcd.mjs";
import { MS, SECOND } from "../../base/units.ts";
import { conditionOf } from "../../gateway/faults/conditions.ts";
import { deedOf } from "../../gateway/faults/deeds.ts";
import { readFaults } from "../../gateway/faults/file.ts";
import { Scene } from "../../gateway/faults/scene.ts";
import { Striker } from "../../gateway/faults/striker.ts";
import { Session } from "../../gateway/session.ts";
import { gatewaySpec } from "../../gateway/spec.ts";
import { NO_LIMIT } from "../../scenario/position.ts";
import { Run } from "../../scenario/run.ts";
import { SYSTEMS_KIT } from "../../scenario/systems.ts";
import { checkOptions } from "./options.ts";
import { Ports } from "./ports.ts";
import { brokenRule, replaysOf } from "./report.ts";
import { Switchboard } from "./switchboard.ts";

const WITHIN_MS = 30_000;
/** While no fact is waited for. */
const LOOKS_EVERY = 50 * MS;

export async function startEtcd(options: EtcdOptions = {}): Promise<Etcd> {
  const { seed, ports: wanted, tls, release, faults: file, onStrike } = checkOptions(options);
  const faults = readFaults(file, gatewaySpec(seed, wanted).config);
  const ports = await Ports.listen(wanted, tls);
  // Nobody goes back in it, so it keeps no checkpoints.
  const run = new Run(gatewaySpec(seed, ports.numbers, release), [], NO_LIMIT, SYSTEMS_KIT);
  const scene = new Scene();
  while (scene.leader === null) {
    await run.advance(run.position.at + 100 * MS);
    scene.look(run.delta());
  }
  await run.advance(run.position.at + 100 * MS);
  return new Cluster(run, scene, ports, new Striker(run, scene, faults, onStrike));
}

class Cluster implements Etcd {
  readonly endpoints: string[];
  readonly #run: Run;
  readonly #scene: Scene;
  readonly #ports: Ports;
  readonly #striker: Striker;
  readonly #session: Session;
  readonly #waiting: (() => void)[] = [];
  readonly #ended: Promise<void>;
  #wake = (): void => undefined;

  constructor(run: Run, scene: Scene, ports: Ports, striker: Striker) {
    this.endpoints = ports.endpoints;
    this.#run = run;
    this.#scene = scene;
    this.#ports = ports;
    this.#striker = striker;
    this.#session = new Session(run, () => performance.now());
    ports.board = new Switchboard((said) => {
      this.#session.say(said);
      this.#wake();
    });
    this.#ended = this.#keepTurning();
  }

  get env(): Etcd["env"] {
    const [bare, urls] = [this.endpoints.join(), this.endpoints.map((one) => `http://${one}`).join()];
    return { ETCDCTL_ENDPOINTS: bare, ETCD_ENDPOINTS: bare, ETCD_URLS: urls };
  }

  get leader(): string | null {
    return this.#scene.leader;
  }

  async strike(fault: string, withinMs = WITHIN_MS): Promise<Strike> {
    const deed = deedOf(fault, this.#run.spec.config);
    return await this.#when(() => this.#striker.strike(deed), withinMs, `"${fault}" could not be done`);
  }

  async until(fact: string, withinMs = WITHIN_MS): Promise<void> {
    const condition = conditionOf(fact, this.endpoints.length);
    await this.#when(() => condition(this.#scene) || null, withinMs, `"${fact}" did not hold`);
  }

  async stop(): Promise<Report> {
    this.#ports.close();
    this.#wake();
    await this.#ended;
    const { spec, commands, position, hash } = this.#run;
    return {
      broken: brokenRule(this.#scene.violation),
      strikes: this.#striker.strikes,
      unstruck: this.#striker.unstruck.map(({ text }) => text),
      lost: this.#scene.losses.map(({ at, what, figures }) => ({
        seconds: at / SECOND,
        held: what === "outside-lost",
        name: String(figures["name"]),
        lock: String(figures["lock"]),
      })),
      isFull: this.#session.status.door === "full",
      hash,
      ...replaysOf({ spec, commands, n: position.n, at: position.at, hash }),
    };
  }

  async #keepTurning(): Promise<void> {
    while (this.#ports.board !== null) {
      const heard = await this.#session.turn();
      this.#ports.board?.hear(heard);
      if (this.#striker.isWatching || this.#waiting.length > 0 || this.#run.position.at >= this.#scene.at + LOOKS_EVERY)
        this.#striker.look();
      for (const look of this.#waiting.splice(0)) look();
      let timer: NodeJS.Timeout | undefined;
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
        timer = setTimeout(resolve, this.#session.restMs);
      });
      clearTimeout(timer);
    }
    this.#scene.look(this.#run.delta());
    for (const look of this.#waiting.splice(0)) look();
  }

  /** Tries after each turn, until something comes of it. */
  #when<T>(attempt: () => T | null, withinMs: number, failure: string): Promise<T> {
    const endsMs = performance.now() + withinMs;
    return new Promise((resolve, reject) => {
      const look = (): void => {
        if (this.#ports.board === null) return reject(new Error(`${failure} before the cluster was stopped`));
        const found = attempt();
        if (found !== null) resolve(found);
        else if (performance.now() > endsMs) reject(new Error(`${failure} within ${withinMs} ms`));
        else this.#waiting.push(look);
      };
      this.#waiting.push(look);
      if (this.#ports.board === null) look();
      else this.#wake();
    });
  }
}
