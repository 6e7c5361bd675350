/** Generates random programs that mix puts, ranges, transactions, leases, compactions and watches on a few keys. */
import {
  b64,
  RandomChoices,
  type EtcdProgram,
  type EtcdRecorder,
  EVERYTHING,
  keyOf,
  KV,
  LEASE,
  prefixOf,
  rangeOf,
  type RequestRange,
  runSequentially,
} from "./builders.ts";

const USUAL = ["a", "b", "c", "d", "aa", "ab", "b/1", "b/2", "b/3", "dir/a", "dir/b", "dir/sub/x", "dir/sub/y"];
/** Each character is one byte. Some keys are not valid UTF-8. */
const ODD = ["k0", "k1", "k2", "k3", "k4", "\u00c3\u00a9", "a\u00ff", "\u00ff", "\u00ff\u0001", "\0", "a\0"];
const PREFIXES = ["a", "b", "b/", "dir/", "dir/sub/", "k", "\u00ff", "zz"];
const LEASES = ["1001", "1002", "1003", "1004", "1005"];
const NEVER_GRANTED = "1999";
const FIELD = {
  VERSION: "version",
  CREATE: "create_revision",
  MOD: "mod_revision",
  LEASE: "lease",
  VALUE: "value",
} as const;
const STEPS = 200;
const STREAMS = 5;

export function mixProgram(seed: number): EtcdProgram {
  return {
    name: `mix-${seed}`,
    about: "puts, ranges, transactions, leases, compactions and watches",
    seed,
    run: (recorder) => new Mix(recorder, new RandomChoices(seed, "mix")).run(),
  };
}

class Mix {
  readonly #recorder: EtcdRecorder;
  readonly #draw: RandomChoices;
  readonly #streams: string[] = [];
  #values = 0;
  #compacted = 0;

  constructor(recorder: EtcdRecorder, draw: RandomChoices) {
    this.#recorder = recorder;
    this.#draw = draw;
  }

  async run(): Promise<void> {
    const recorder = this.#recorder;
    await recorder.call(`${LEASE}grant`, { TTL: "9000", ID: "1001" });
    await recorder.call(`${LEASE}grant`, { TTL: "9000", ID: "1002" });
    await runSequentially(STEPS, () => this.#step());
    await runSequentially(this.#streams.length, async (i) => {
      await recorder.watchDrain(this.#streams[i] as string);
      recorder.watchClose(this.#streams[i] as string);
    });
    await recorder.call(`${KV}range`, EVERYTHING);
    await recorder.call(`${LEASE}leases`);
    await recorder.hashKV();
  }

  #step(): Promise<unknown> {
    const [draw, recorder] = [this.#draw, this.#recorder];
    return draw.weighted<Promise<unknown>>([
      [34, () => recorder.call(`${KV}put`, this.#put())],
      [22, () => recorder.call(`${KV}range`, this.#range(true))],
      [9, () => recorder.call(`${KV}deleterange`, this.#delete())],
      [16, () => recorder.call(`${KV}txn`, this.#txn(0))],
      [4, () => recorder.call(`${LEASE}grant`, { TTL: draw.pick(["600", "1200", "9000"]), ID: draw.pick(LEASES) })],
      [2, () => recorder.call(`${LEASE}revoke`, { ID: this.#lease() })],
      [3, () => recorder.call(`${LEASE}timetolive`, { ID: this.#lease(), keys: draw.percent(80) })],
      [1, () => recorder.call(`${LEASE}leases`)],
      [1, () => recorder.call(`${LEASE}keepalive`, { ID: this.#lease() })],
      [2, () => this.#compact()],
      [2, () => (this.#streams.length < STREAMS ? this.#watch() : recorder.call(`${KV}range`, EVERYTHING))],
      [2, () => recorder.hashKV(draw.percent(50) ? undefined : this.#revision())],
    ]);
  }

  #key(): string {
    return this.#draw.percent(85) ? this.#draw.pick(USUAL) : this.#draw.pick(ODD);
  }

  #value(): string {
    this.#values += 1;
    const text = this.#draw.weighted([
      [6, () => ""],
      [28, () => `v${this.#draw.below(4)}`],
      [66, () => `v${this.#values}`],
    ]);
    return b64(text);
  }

  #lease(): string {
    return this.#draw.percent(90) ? this.#draw.pick(LEASES) : NEVER_GRANTED;
  }

  /** A recent, compacted, future or arbitrary revision. */
  #revision(): number {
    const [draw, now] = [this.#draw, this.#recorder.revision];
    return draw.weighted([
      [55, () => Math.max(1, now - draw.below(25))],
      [15, () => now],
      [10, () => Math.max(1, this.#compacted - 1 + draw.below(3))],
      [8, () => now + 1 + draw.below(3)],
      [12, () => 1 + draw.below(now + 1)],
    ]);
  }

  #span(): RequestRange {
    const draw = this.#draw;
    return draw.weighted<RequestRange>([
      [38, () => keyOf(this.#key())],
      [28, () => prefixOf(draw.pick(PREFIXES))],
      [10, () => EVERYTHING],
      [8, () => rangeOf(this.#key(), "\0")],
      [16, () => rangeOf(this.#key(), this.#key())],
    ]);
  }

  #put(): object {
    const draw = this.#draw;
    const keepsValue = draw.percent(5);
    const keepsLease = draw.percent(7);
    return {
      key: b64(draw.percent(99) ? this.#key() : ""),
      ...((!keepsValue || draw.percent(15)) && { value: this.#value() }),
      ...(keepsValue && { ignore_value: true }),
      ...(draw.percent(keepsLease ? 4 : 25) && { lease: this.#lease() }),
      ...(keepsLease && { ignore_lease: true }),
      ...(draw.percent(20) && { prev_kv: true }),
    };
  }

  #range(hasOptions: boolean): object {
    const draw = this.#draw;
    if (!hasOptions) return this.#span();
    const near = (most: number): string => String(Math.max(1, this.#recorder.revision - draw.below(most)));
    const target = draw.percent(30) ? draw.pick(["KEY", "VERSION", "CREATE", "MOD", "VALUE"]) : null;
    // The server's sort is not stable above twelve rows, so sorts by anything but the key use a smaller range.
    const span = target === null || target === "KEY" ? this.#span() : prefixOf(draw.pick(PREFIXES));
    return {
      ...span,
      ...(draw.percent(30) && { limit: String(draw.below(5)) }),
      ...(draw.percent(35) && { revision: String(this.#revision()) }),
      ...(draw.percent(30) && { sort_order: draw.pick(["NONE", "ASCEND", "DESCEND"]) }),
      ...(target !== null && { sort_target: target }),
      ...(draw.percent(15) && { serializable: true }),
      ...(draw.percent(12) && { keys_only: true }),
      ...(draw.percent(10) && { count_only: true }),
      ...(draw.percent(10) && { min_mod_revision: near(30) }),
      ...(draw.percent(10) && { max_mod_revision: near(20) }),
      ...(draw.percent(8) && { min_create_revision: near(40) }),
      ...(draw.percent(8) && { max_create_revision: near(20) }),
    };
  }

  #delete(): object {
    const span = this.#draw.percent(75) ? keyOf(this.#key()) : this.#span();
    return { ...span, ...(this.#draw.percent(35) && { prev_kv: true }) };
  }

  #txn(depth: number): object {
    const ops = (): object[] => this.#draw.many(0, depth === 0 ? 3 : 2, () => this.#op(depth));
    return { compare: this.#draw.many(0, 2, () => this.#compare()), success: ops(), failure: ops() };
  }

  #op(depth: number): object {
    return this.#draw.weighted<object>([
      [42, () => ({ request_put: this.#put() })],
      [28, () => ({ request_range: this.#range(this.#draw.percent(40)) })],
      [20, () => ({ request_delete_range: this.#delete() })],
      [10, () => (depth < 2 ? { request_txn: this.#txn(depth + 1) } : { request_delete_range: this.#delete() })],
    ]);
  }

  #compare(): object {
    const draw = this.#draw;
    const target = draw.pick(Object.keys(FIELD) as (keyof typeof FIELD)[]);
    const revision = (): string => (draw.percent(35) ? "0" : String(this.#revision()));
    const operand = {
      VERSION: () => String(draw.below(4)),
      CREATE: revision,
      MOD: revision,
      LEASE: () => (draw.percent(50) ? "0" : this.#lease()),
      VALUE: () => this.#value(),
    }[target];
    const span = draw.percent(75) ? keyOf(this.#key()) : this.#span();
    return {
      ...span,
      target,
      result: draw.pick(["EQUAL", "GREATER", "LESS", "NOT_EQUAL"]),
      [FIELD[target]]: operand(),
    };
  }

  async #compact(): Promise<void> {
    const draw = this.#draw;
    const revision = draw.percent(80) ? Math.max(1, this.#recorder.revision - draw.below(20)) : this.#revision();
    const physical = draw.percent(50) ? { physical: true } : {};
    const { status } = await this.#recorder.call(`${KV}compaction`, { revision: String(revision), ...physical });
    if (status === 200) this.#compacted = revision;
  }

  async #watch(): Promise<void> {
    const [draw, recorder] = [this.#draw, this.#recorder];
    const stream = `w${this.#streams.length + 1}`;
    this.#streams.push(stream);
    recorder.watchOpen(stream);
    await runSequentially(draw.between(1, 4), async () => {
      await recorder.watchSend(stream, { create_request: this.#watchRequest() });
      if (draw.percent(15)) await recorder.watchSend(stream, { cancel_request: { watch_id: String(draw.below(4)) } });
    });
  }

  #watchRequest(): object {
    const draw = this.#draw;
    const revision = this.#revision();
    // 3.4.23 loses a delete event when a watch starts exactly at the compacted revision.
    const start = revision === this.#compacted ? revision + 1 : revision;
    return {
      ...this.#span(),
      ...(draw.percent(55) && { start_revision: String(start) }),
      ...(draw.percent(40) && { prev_kv: true }),
      ...(draw.percent(20) && { filters: [draw.pick(["NOPUT", "NODELETE"])] }),
      ...(draw.percent(20) && { watch_id: String(draw.between(1, 6)) }),
    };
  }
}
