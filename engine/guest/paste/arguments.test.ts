import { expect, it } from "vitest";
import type { Hints } from "../../labs/own/draft.ts";
import { argumentsOf, sectionsOf } from "./arguments.ts";
import { type Subject, subjectOf } from "./subject.ts";
import type { Node } from "../tree.ts";

const ADVISORY = 'db.query("SELECT pg_advisory_lock($1)");';

function draft(parameters: string, body: string, hints: Hints = {}): Subject & { f: Node; list: string } {
  const subject = subjectOf(`import Redis from "ioredis"; async function f(${parameters}) { ${body} }`, hints);
  const f = subject.uses.functionNamed("f") as Node;
  return { ...subject, f, list: argumentsOf(subject, f) };
}

it.each([
  ["key, job", "await job();", "given.key, section"],
  ["task", "other(task);", "section"],
  ["taskId, subtask", "", "given.taskId, given.subtask"],
  ["task", "task.id;", "{ id: given.id }"],
  ["onAcquired", "onAcquired();", "section"],
  ["onLockAcquired, actionDone", "onLockAcquired(); actionDone();", "section, section"],
  ["fn = noop", "fn();", ""],
  ["sleep", "await sleep(5);", "sleep"],
  ["getToken", "getToken();", "unknown('the argument getToken')"],
  ["issue, target", "issue(); target();", "section, section"],
  ["next", "next(null, 1);", "done"],
  ["onDone", "onDone(null, 1);", "() => {}"],
  ["fail", "fail(new Error());", "() => {}"],
  ["onLost", "other(onLost);", "() => {}"],
  ["onLost = noop", "", ""],
  ["onLost", "if (onLost) onLost();", ""],
  ["onBusy", 'onBusy === "skip";', "given.onBusy"],
  ["client", "client.del(k);", "redis"],
  ["client = shared", "client.del(k);", ""],
  ["client", "(client ?? shared).del(k);", "redis"],
  ["signal", "", "new AbortController().signal"],
  ["signal = null", "", ""],
  ["logger", "", "logger"],
  ["logger = console", "", ""],
  ["mailService, serviceName", "", "unknown('the argument mailService'), given.serviceName"],
  ["log", "log.info(log.level);", "logger"],
  ["key", "key.length; key.trim(); key.join();", "given.key"],
  ["job", "job.link;", "{ link: given.link }"],
  ["options", "options.work();", "{ work: section }"],
  ["{ key, retries = 3, ttl }", "", "{ key: given.key, ttl: given.ttl }"],
  ["opts, params, lockOption", "", "{}, {}, {}"],
  ["optional, inputs, oldConfig", "", "given.optional, given.inputs, given.oldConfig"],
  ["options?: Options", "options?.retries;", ""],
  ["{ key, keys, subkey, redis, retries } = {}", "", "{ key: given.key, redis: redis }"],
  ["options = {}", "const { ttl } = options; use(ttl);", "{ ttl: given.ttl }"],
  ["options = {}", "const { ttl } = { ...DEFAULTS, ...options }; use(ttl);", ""],
  ["options = {}", "options.ttl; const { ttl } = Object.assign(a, b); use(ttl);", ""],
  ["options = {}", "const ttl = options.ttl; use(ttl);", ""],
  ["onLost = f, client = c, signal = s, key", "client.del(k);", "undefined, undefined, undefined, given.key"],
  ["onLost, logger = l, opts = {}, key", "if (onLost) onLost();", "undefined, undefined, undefined, given.key"],
  ["deps", "deps.getRedis().del(k);", "{ getRedis: () => redis }"],
  ["retries = 3, key, delay?: number", "", "undefined, given.key"],
  ["ttl?: number, owner?: string", "", "given.ttl, given.owner"],
])("calls f(%s) { %s } with (%s)", (parameters, body, list) => expect(draft(parameters, body).list).toBe(`(${list})`));

it.each([
  ["ttlSeconds", "", "10"],
  ["lockKey", "", '"lockKey"'],
  ["keyPrefix", "", '"keyPrefix"'],
  ["job: number", "", "42"],
  ["job", ADVISORY, "42"],
  ["job", `${ADVISORY} hash(job);`, '"job"'],
  ["keys", "", '["keys"]'],
  ["jobs", "jobs.map(use);", '["jobs"]'],
  ["jobs: string[]", "", '["jobs"]'],
  ["jobs: readonly string[]", "", '["jobs"]'],
  ["quiet", "if (quiet);", "false"],
  ["job", "if (job) use(job);", '"job"'],
  ["job", "if (job) job.trim();", '"job"'],
  ["quiet: boolean", "", "false"],
  ["force", "", "false"],
  ["autoRenew", "", "false"],
  ["enforcer", "", '"enforcer"'],
  ["owner", "", '"owner"'],
])("gives the shared argument of f(%s) { %s } the value %s", (parameter, body, value) => {
  const [name = ""] = parameter.split(":");
  expect([...draft(parameter, body, { shared: [name] }).given]).toEqual([[name, value]]);
});

it("gives each client its own value until a run shows that the argument is in the key", () => {
  const { given, unsettled } = draft("job, lockKey, owner", "");
  expect([...given.values()]).toEqual(["`job-${me}`", "`lockKey-${me}`", "`owner-${me}`"]);
  expect([...unsettled]).toEqual(["job", "lockKey"]);
});

it("shares the arguments of an advisory lock without a run", () => {
  expect([...draft("job, value", ADVISORY).given.values()]).toEqual(["42", "42"]);
});

it.each([
  ['mode === "skip";', ['Which mode do callers pass? The module compares it with "skip".']],
  ['"skip" != mode;', ['Which mode do callers pass? The module compares it with "skip".']],
  ['mode === ""; mode === 1;', []],
  ['use("job:" + mode); use(mode + ":lock");', []],
])("asks about a mode in `%s`: %j", (body, open) => expect([...draft("mode", body).open]).toEqual(open));

it.each([
  ["onLost", "onLost();", "onLost is a function that does nothing."],
  ["onLost", "if (onLost) onLost();", "Callers pass no onLost."],
  ["client", "(client ?? shared).del(k);", "Callers pass their own client as client."],
  ["signal", "", "signal is never aborted."],
  ["opts", "", "Callers set nothing in opts."],
  ["{ retries = 3 }", "", "Callers set nothing in the options."],
  ["force", "", "force is false."],
  ["job", ADVISORY, "All clients pass the same job."],
])("states its guess for f(%s) { %s }", (parameters, body, guess) => {
  expect([...draft(parameters, body).guesses]).toEqual([guess]);
});

it("looks for the work among the parameters and the fields of options", () => {
  const subject = draft("key, fn, options, job", "fn(); options.run(); options.onLost(); job.save();");
  expect(sectionsOf(subject, subject.f).map(([name]) => name)).toEqual(["fn", "run"]);
});
