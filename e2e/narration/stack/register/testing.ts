/** A run of the Raft page whose picture is checked at every change. */
import type { Rng } from "../../../../engine/base/rng.ts";
import { type Command, MS, type ProcessId, type RunSpec } from "../../../../engine/index.ts";
import { pick, Watched } from "../testing.ts";
import { registerClaims, type RegisterShown, registerShownIn } from "./claims.ts";
import { RegisterTruth } from "./truth.ts";

export class WatchedRegister extends Watched {
  declare readonly truth: RegisterTruth;
  /** A test may plant a mistake in what is shown. */
  mistake: (shown: RegisterShown) => Partial<RegisterShown> = () => ({});
  #writes = 0;

  constructor(spec: RunSpec) {
    super(spec, RegisterTruth);
  }

  override async check() {
    await this.truth.read();
    const shown = registerShownIn(this.view);
    for (const [text, isTrue] of registerClaims({ ...shown, ...this.mistake(shown) }, this.truth))
      this.claim(text, isTrue);
  }

  /** Leaders, including stale ones, are chosen about half the time. */
  #someMember(rng: Rng): ProcessId {
    const { members, memberIds } = this.view;
    return pick(rng, [pick(rng, memberIds), ...memberIds.filter((id) => members.get(id)?.role === "leader")]);
  }

  request(rng: Rng) {
    const member = rng.between(0, 7) === 0 ? null : this.#someMember(rng);
    const request = { client: pick(rng, this.view.clientIds), member, immediate: true } as const;
    if (rng.between(0, 1) === 0) this.run.command({ type: "write", ...request, value: `x=${++this.#writes}` });
    else this.run.command({ type: "read", ...request, serializable: rng.between(0, 2) === 0 });
  }

  override injectFault(rng: Rng) {
    const { memberIds, clientIds, flights, network, status } = this.view;
    const process = this.#someMember(rng);
    const other = pick(rng, memberIds);
    const anyone = pick(rng, [process, process, process, pick(rng, clientIds)]);
    const side = memberIds.filter((id) => id === process || rng.between(0, 3) === 0);
    const message = pick(rng, [0, ...flights.keys()]);
    const joiner = `n${Math.min(9, memberIds.length + 1)}` as ProcessId;
    const add = { operation: pick(rng, ["add-voter", "add-learner"] as const), id: joiner };
    const remove = { operation: "remove", id: other } as const;
    const change = { type: "membership", member: status.leader ?? process, transition: "auto" } as const;
    const commands = pick<Command[]>(rng, [
      [{ type: "crash", process: anyone }],
      [
        { type: "crash", process: anyone },
        { type: "restart", process: anyone },
      ],
      [{ type: "pause", process: anyone }],
      [{ type: "partition", groups: [side, memberIds.filter((id) => !side.includes(id))] }],
      [
        {
          type: "cut",
          links: [
            pick(rng, [
              { from: process, to: other },
              { from: other, to: process },
            ]),
          ],
        },
      ],
      [{ type: "network", quality: { ...network, lossPerMillion: 200_000 } }],
      [{ type: "time-out", process: other }],
      [{ type: "transfer", to: other }],
      [{ type: "snapshot", process }],
      pick<Command[]>(rng, [
        [{ ...change, steps: [remove] }],
        [
          { type: "spawn", process: joiner },
          { ...change, steps: pick(rng, [[add], [add, remove]]) },
        ],
      ]),
      [{ type: pick(rng, ["hold", "drop"] as const), message }],
    ]);
    for (const command of commands) this.run.command(command);
  }

  override heal() {
    super.heal();
    this.run.command({ type: "network", quality: this.run.spec.config.network });
    for (const message of this.view.flights.keys()) this.run.command({ type: "release", message });
    for (const process of this.view.clientIds)
      for (const type of ["resume", "restart"] as const) this.run.command({ type, process });
  }

  override async suffer(rng: Rng, pass: (span: number) => Promise<void>) {
    const timeout = this.view.timing.tick * this.view.timing.electionTicks;
    await pass(3 * timeout);
    for (let round = 1; round <= 12; round++) {
      this.request(rng);
      await pass(rng.between(1, 20) * 4 * MS);
      if (round % 4 === 0) this.heal();
      else this.injectFault(rng);
      if (rng.between(0, 1) === 0) this.request(rng);
      await pass(pick(rng, [20 * MS, timeout, 3 * timeout]));
    }
    // A wiped disk may violate an invariant, after which the picture says little. So this fault comes last.
    const process = this.#someMember(rng);
    for (const type of ["crash", "wipe", "restart"] as const) this.run.command({ type, process });
    await pass(3 * timeout);
  }
}
