/** On a simulated Redis, a client library must log the same lines as it did in Node on a real Redis. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { present } from "../base/assert.ts";
import { TraceTestbed } from "../../e2e/conformance/redis/trace-testbed.ts";
import { CLIENT_PROGRAMS, type ClientProgram } from "../../e2e/fixtures/own-locks/client-programs.ts";
import type { ClientCommand } from "../systems/redis/core/protocol.ts";
import { compile } from "./compile.ts";
import type { GuestEffect, GuestInput } from "./protocol.ts";
import { programOf, runtime, START } from "./testing.ts";

const LATENCY_MS = 1;
/** A program that retries forever fails at this virtual time. */
const LIMIT_MS = 20_000;

/** Hosts a guest in virtual time, and injects the same faults as `FaultyProxy`. */
class Host {
  readonly #redis = new TraceTestbed([], []);
  readonly #connections = new Set<number>();
  #inputs: { at: number; input: GuestInput }[] = [{ at: 0, input: START }];
  #now = 0;
  #log = "";
  #isDown = false;
  /** The fault for the next request that contains the word `faulty`. */
  #armed: string | undefined;

  logOf({ library, bodyFor }: ClientProgram): string {
    const guest = runtime.guest(compile(programOf(bodyFor(6_379), `import Redis from "${library}";`)));
    while (this.#now < LIMIT_MS && this.#inputs.length > 0) {
      const { at, input } = present(this.#inputs.shift(), "an input");
      this.#now = at;
      for (const effect of guest.input(input, { mono: at, wall: at })) {
        if (effect.type === "finished") return this.#log;
        this.#apply(effect);
      }
    }
    throw new Error(`The program did not finish. It logged:\n${this.#log}`);
  }

  #send(input: GuestInput, after = LATENCY_MS): void {
    this.#inputs.push({ at: this.#now + after, input });
    this.#inputs.sort((a, b) => a.at - b.at);
  }

  #apply(effect: GuestEffect): void {
    if (effect.type === "set-timer") this.#send({ type: "due", id: effect.id }, effect.ms);
    else if (effect.type === "open") this.#open(effect.id);
    else if (effect.type === "transmit") this.#transmit(effect.id, effect.data as ClientCommand);
    else if (effect.type === "close") this.#close(effect.id);
    else if (effect.type === "log" && effect.text.startsWith("!")) this.#inject(effect.text.slice(1));
    else if (effect.type === "log") this.#log += `${effect.text}\n`;
    else if (effect.type === "failed") throw new Error(effect.message);
  }

  #inject(fault: string): void {
    if (fault === "up" || fault === "down") this.#isDown = fault === "down";
    else if (fault !== "cut") this.#armed = fault;
    if (fault === "down" || fault === "cut") for (const id of this.#connections) this.#close(id);
  }

  #open(id: number): void {
    if (this.#isDown) return this.#send({ type: "closed", id });
    this.#redis.open(String(id), "main");
    this.#connections.add(id);
    this.#send({ type: "connected", id });
  }

  #close(id: number): void {
    if (!this.#connections.delete(id)) return;
    this.#redis.close(String(id));
    this.#send({ type: "closed", id });
  }

  #transmit(id: number, { n, args }: ClientCommand): void {
    if (!this.#connections.has(id)) return;
    const fault = args.join().includes("faulty") ? this.#armed : undefined;
    if (fault !== undefined) this.#armed = undefined;
    if (fault === "ignore") return;
    const reply = fault === "lose-request" ? null : this.#redis.command(String(id), args);
    if (reply === null || fault === "lose-reply") {
      // A pipeline reaches the proxy in one piece, so its earlier commands get no replies either.
      this.#inputs = this.#inputs.filter(({ input }) => input.type !== "received" || input.id !== id);
      return this.#close(id);
    }
    this.#send({ type: "received", id, data: { type: "reply", n, reply } });
    // The testbed does not report that the server has closed a connection.
    if (args[0]?.toLowerCase() === "quit") this.#close(id);
    for (const subscriber of this.#connections) {
      for (const message of this.#redis.takePushes(String(subscriber)))
        this.#send({ type: "received", id: subscriber, data: { type: "push", message } });
    }
  }
}

it.each(CLIENT_PROGRAMS.map((one) => [one.title, one] as const))("%s", (_, program) => {
  expect(new Host().logOf(program)).toBe(readFileSync(program.recording, "utf8"));
});
