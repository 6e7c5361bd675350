/**
 * Small edits of sound locks, for measuring the judge. The labels are model-labelled, and were written before any
 * variant was run.
 */
import { assert } from "../../base/assert.ts";
import { sample, SAMPLE_NAMES, shape } from "./samples.ts";

export type Edit = readonly [from: string | RegExp, to: string];
type Edits = Readonly<Record<string, readonly Edit[]>>;

export interface Variant {
  readonly name: string;
  readonly isBroken: boolean;
  readonly text: string;
}

/** @param name a sample or a shape */
export function edited(name: string, edits: readonly Edit[] = []): string {
  return edits.reduce(
    (before, [from, to]) => {
      const after = before.replace(from, to);
      assert(after !== before, `${name} must contain ${String(from)}`);
      return after;
    },
    SAMPLE_NAMES.includes(name) ? sample(name) : shape(name),
  );
}

const FREE = 'await redis.eval(FREE, 1, "job", me);';
const NO_NX: Edit = [', "NX"', ""];
const NO_OWNER: Edit = ['redis.call("get", KEYS[1]) == ARGV[1]', "true"];
const FLOATING_SECTION: Edit = ["await critical", "critical"];
const ONE_VALUE: Edit = [/, me(?=\)|, ")/g, ', "locked"'];
const UNFENCED: Edits = {
  "no token on the read": [["read(token)", "read()"]],
  "no token on the write": [["n + 1, token", "n + 1"]],
};

const PLAIN_REDIS: Edits = {
  "no NX": [NO_NX],
  "no expiry": [[/"[PE]X", \d+, /, ""]],
  "no owner check": [NO_OWNER],
  "one value for all": [ONE_VALUE],
  "the SET is not awaited": [["await redis.set", "redis.set"]],
  "the section is not awaited": [FLOATING_SECTION],
  "GET and then DEL": [[FREE, 'if ((await redis.get("job")) === me) await redis.del("job");']],
  "no release": [[FREE, ""]],
  "an inverted owner check": [["== ARGV", "~= ARGV"]],
  "a separate EXPIRE": [
    [/"[PE]X", \d+, /, ""],
    ["try {", 'await redis.expire("job", 5); try {'],
  ],
};

const LOCKS: Readonly<Record<string, { readonly broken: Edits; readonly harmless: Edits }>> = {
  "textbook.js": {
    broken: {
      ...PLAIN_REDIS,
      "seconds as milliseconds": [["5000", "5"]],
      "waits only once": [["while (", "if ("]],
      "a key for each client": [[/"job"/g, '"job" + me']],
      "waiters extend the key": [["await sleep(500);", '{ await redis.pexpire("job", 5000); await sleep(500); }']],
      "breaks the lock when impatient": [
        ["while (", "let n = 0; while ("],
        ["await sleep(500);", '{ if (++n > 5) await redis.del("job"); await sleep(500); }'],
      ],
    },
    harmless: {
      seconds: [['"PX", 5000', '"EX", 5']],
      "random waits": [["sleep(500)", "sleep(200 + Math.random() * 400)"]],
      "a look before the SET": [["while (!(", 'while ((await redis.exists("job")) || !(']],
      "a release by a short expiry": [['"del", KEYS[1]', '"pexpire", KEYS[1], 1']],
      "two turns": [
        ["while (", "for (const _ of [1, 2]) { while ("],
        [FREE, "$& }"],
      ],
    },
  },
  "try-once.js": {
    broken: {
      ...PLAIN_REDIS,
      "seconds as milliseconds": [['"EX"', '"PX"']],
      "ignores a refusal": [[")) return;", ')) console.log("busy");']],
      "releases another key": [['1, "job"', '1, "lock:job"']],
      "takes an error for a grant": [['"NX")', '"NX").catch(() => true)']],
    },
    harmless: {
      "throws when busy": [[")) return;", ')) throw new Error("busy");']],
      "gives up after an error": [['"NX")', '"NX").catch(() => null)']],
      "releases twice": [[FREE, "$& $&"]],
      "releases when refused too": [[")) return;", `)) return ${FREE}`]],
      "does not wait for the release": [[FREE, 'redis.eval(FREE, 1, "job", me).catch(() => {});']],
      "writes another key during the work": [
        ["await work();", 'await Promise.all([work(), sleep(300).then(() => redis.set("progress", 1))]);'],
      ],
    },
  },
  "watchdog-class.js": {
    broken: {
      "no NX": [NO_NX],
      "a blind renewal": [[/return redis.eval.*/, 'return redis.pexpire("job", this.ttl);']],
      "a renewal by SET": [[/return redis.eval.*/, 'return redis.set("job", this.token, "PX", this.ttl);']],
      "a renewal slower than the TTL": [["ttl / 3", "ttl * 3"]],
      "a renewal with the wrong token": [["this.token, this.ttl", "me, this.ttl"]],
      "a renewal in seconds as milliseconds": [["this.token, this.ttl", "this.token, 3"]],
      "a renewal in milliseconds as seconds": [['"pexpire"', '"expire"']],
      "renews only once": [["setInterval", "setTimeout"]],
      "enters after its last retry": [["return false", "return true"]],
      "the acquisition is not awaited": [["await lock.acquire", "lock.acquire"]],
      "no release after an error": [["} finally {", "} catch { return; } {"]],
      "one token for all": [["randomUUID();", '"1";']],
    },
    harmless: {
      unchanged: [],
      "renews after half the TTL": [["ttl / 3", "ttl / 2"]],
      "a checked renewal that is never stopped": [["clearInterval(this.timer);", ""]],
    },
  },
  "redis-fixed": {
    broken: {
      ...UNFENCED,
      "no NX": [NO_NX],
      "no expiry": [['"PX", 5000, ', ""]],
      "no owner check": [NO_OWNER],
      "a constant token": [['redis.call("incr", KEYS[2])', "7"]],
      "the release resets the tokens": [['"del", KEYS[1]', '"del", KEYS[1], "fence"']],
      "the section is not awaited": [FLOATING_SECTION],
    },
    harmless: { unchanged: [], "no deadline": [["}, deadline)", "})"]] },
  },
  "throws-when-busy.js": {
    broken: {
      ...UNFENCED,
      "no lease on the key": [[".lease(id)", ""]],
      "a comparison that is always true": [['"==", 0', '">", -1']],
      "ignores a refusal": [["!txn.succeeded", "!txn"]],
      "deletes the key instead of revoking": [["lease.revoke()", 'etcd.delete().key("job")']],
      "no release": [["await lease.revoke();", ""]],
      "the section is not awaited": [FLOATING_SECTION],
      "the term as the token": [["header.revision", "header.raft_term"]],
    },
    harmless: { unchanged: [], "compares the version": [['"Create"', '"Version"']] },
  },
  redlock: {
    broken: {
      "the section is not returned": [["critical(async", "void critical(async"]],
      "a key for each client": [['"job"', "String(Math.random())"]],
    },
    harmless: { "no retries": [["100", "0"]] },
  },
  "redis-semaphore": {
    broken: {
      "the acquisition is not awaited": [["await mutex.acquire", "mutex.acquire"]],
      "ignores a refusal": [
        ["mutex.acquire", "mutex.tryAcquire"],
        ["60_000", "600"],
      ],
      "no release": [["mutex.release()", "{}"]],
      "releases at once": [["() => mutex.release()", "mutex.release()"]],
      "a renewal slower than the TTL": [["retryInterval", "refreshInterval: 8000, retryInterval"]],
      "seconds as milliseconds, without renewal": [["5000,", "50, refreshInterval: 0,"]],
    },
    harmless: { "gives up early": [["60_000", "600"]] },
  },
};

export const VARIANTS: readonly Variant[] = Object.entries(LOCKS).flatMap(([lock, groups]) =>
  Object.entries(groups).flatMap(([label, variants]) =>
    Object.entries(variants).map(([name, edits]) => ({
      name: `${lock}: ${name}`,
      isBroken: label === "broken",
      text: edited(lock, edits),
    })),
  ),
);
