/** Each mistake is found at its line, its remedy removes it, and sound locks raise no alarm. */
import { expect, it } from "vitest";
import { sample, shape } from "../../e2e/fixtures/own-locks/samples.ts";
import { type Edit, edited } from "../../e2e/fixtures/own-locks/variants.ts";
import { diagnosisOf, MISTAKE_KINDS } from "../verify/search/diagnosis.ts";
import { probedResultsOf, resultsOf, searchOf } from "../verify/search/testing.ts";
import { labOfText } from "./testing.ts";

const mistakesOf = (text: string) =>
  diagnosisOf(probedResultsOf(searchOf(labOfText(text)))).mistakes.map(({ kind, line }) => `${kind} ${line}`);

const CHECKED_DELETE: Edit = ['redis.del("job")', 'redis.eval(FREE, 1, "job", me)'];
const CHECKED_RENEWAL: Edit = [
  'redis.pexpire("job", 5000)',
  `redis.eval("if redis.call('get', 'job') == ARGV[1] then redis.call('pexpire', 'job', 5000) end", 0, me)`,
];

/** A lock, its mistake, and the edits that the mistake's remedy describes. */
const REMEDIES: readonly (readonly [string, string, ...Edit[]])[] = [
  ["blind-delete-try-once.js", "deletes-other 13", ['"1"', "me"], CHECKED_DELETE],
  ["blind-delete-waiting.js", "deletes-other 13", CHECKED_DELETE],
  ["release-not-acquired.js", "deletes-other 13", CHECKED_DELETE],
  [
    "redis-get-then-set.js",
    "overwrites-other 9",
    [/await (redis\.set\(.*)\);/, 'while (!(await $1, "NX"))) await sleep(500);'],
  ],
  ["renew-unchecked.js", "renews-other 10", CHECKED_RENEWAL],
  [
    "two-calls-one-process.js",
    "shared-in-process 15",
    [/ && \(await.*!== me/, ""],
    ["const won", "const me = String(Math.random()); $&"],
  ],
  ["fails-open.js", "no-grant 9", ['() => "OK"', "() => null"]],
  ["missing-await.js", "releases-early 13", ["return critical", "return await critical"]],
  ["etcd-missing-await.js", "releases-early 14", ["  critical(", "  await critical("]],
  [
    "setnx-then-expire.js",
    "never-expires 9",
    ['setnx("job", me)', 'set("job", me, "NX", "PX", 10000)'],
    [/await redis.expire.*/, ""],
  ],
  ["leak-after-throw.js", "renews-forever 11", ["console.error(error);", "} finally { clearInterval(timer);"]],
  ["never-released.js", "never-released 13", ['me, "job"', '"job", me']],
  ["ttl-60-ms.js", "work-outlasts 9", ['"PX"', '"EX"']],
  ["work-outlasts-redlock.js", "work-outlasts 9", ["1000", "10000"]],
  ["etcd-buggy", "half-fenced 15", ["read()", "read(token)"]],
  ["pg-pool.ts", "connection-closes 7", ["new pg.Pool()", "await $&.connect()"]],
];

/** Here the lock is sound, and undoing the edit is the remedy. */
const PLANTED: readonly (readonly [string, string, ...Edit[]])[] = [
  ["etcd-fixed", "deletes-other 19", ["lease.revoke()", 'etcd.delete().key("job")']],
  ["etcd-fixed", "overwrites-other 10", ['"==", 0', '">", -1']],
  ["etcd-fixed", "never-expires 10", [".lease(id)", ""], ["lease.revoke()", 'etcd.delete().key("job")']],
  ["etcd-fixed", "never-released 10", ["await lease.revoke()", ""]],
  ["redis-semaphore", "slow-renewal 13", ["retryInterval", "refreshInterval: 6000, retryInterval"]],
  ["redis-fixed", "unexplained 0", ['redis.call("incr", KEYS[2])', "1"]],
  ["pg", "other-connection 19", ["xact_", ""], ['db.query("COMMIT")', 'pool.query("SELECT pg_advisory_unlock(42)")']],
  ["pg", "transaction-ends 12", ['await db.query("BEGIN");', ""]],
];

it("every kind of mistake has a case", () => {
  const kinds = [...REMEDIES, ...PLANTED].map(([, mistake]) => mistake.split(" ")[0]);
  expect(new Set(kinds)).toEqual(new Set(MISTAKE_KINDS));
});

for (const [name, mistake, ...edits] of REMEDIES)
  it(`${name} has the mistake ${mistake}, until its remedy is applied`, () => {
    expect(mistakesOf(edited(name))).toEqual([mistake]);
    expect(mistakesOf(edited(name, edits))).toEqual([]);
  });

for (const [name, mistake, ...edits] of PLANTED)
  it(`${name} can be given the mistake ${mistake}`, () => {
    expect(mistakesOf(edited(name, edits))).toEqual([mistake]);
  });

it.each([
  "try-once.js",
  "throws-when-busy.js",
  "etcd-fenced.ts",
  "etcd-fixed",
  "redis-fixed",
  "redlock",
  "redis-semaphore",
  "redlock-majority.js",
  "redis-expiry-in-value.js",
  "redis-sorted-set.js",
  "pg",
])("%s raises no alarm", (name) => expect(mistakesOf(edited(name))).toEqual([]));

it("the textbook lock has only limits, and only a whole search says so", () => {
  const search = searchOf(labOfText(shape("textbook.js")));
  expect(diagnosisOf(probedResultsOf(search)).isComplete).toBe(false);
  expect(diagnosisOf(resultsOf(search))).toMatchObject({
    isComplete: true,
    mistakes: [],
    unchecked: [],
    limits: [{ kind: "lease-expired", isFenced: false }, { kind: "server-forgot" }, { kind: "server-clock" }],
  });
});

it("a restart shows as a limit even if rivals try once, and the section sends no request", () => {
  const search = searchOf(labOfText(shape("floating-release.js")), { only: ["leader-crash"] });
  expect(diagnosisOf(resultsOf(search)).limits.map(({ kind }) => kind)).toContain("server-forgot");
});

it("a lock whose holder the servers do not show names what was not looked for", () => {
  const search = searchOf(labOfText(sample("redis-expiry-in-value.js")), { only: [] });
  expect(diagnosisOf(resultsOf(search)).unchecked).toContain("deletes-other");
});
