/** The way in which a module builds its key does not change its verdict. */
import { expect, it } from "vitest";
import { diagnosisOf } from "../verify/search/diagnosis.ts";
import { probedResultsOf, searchOf } from "../verify/search/testing.ts";
import { labOfText } from "./testing.ts";

/** Its release, on line 4, is a blind `del`. */
const moduleWith = (key: string, head = ""): string => `const Redis = require("ioredis");
const redis = new Redis(); ${head}
exports.acquireLock = async (name) => (await redis.set(${key}, "1", "PX", 5000, "NX")) === "OK";
exports.releaseLock = async (name) => { await redis.del(${key}); };`;

it.each([
  ['name + ":lock"', "", "name:lock"],
  ['"app:" + "job:" + name + ":lock"', "", "app:job:name:lock"],
  ['"job:".concat(name)', "", "job:name"],
  ['name.concat(":lock")', "", "name:lock"],
  ['["job", name].join(":")', "", "job:name"],
  ['["job"].concat(name).join(":")', "", "job:name"],
  ['"job:" + String(name)', "", "job:name"],
  ['"job:" + name.toString()', "", "job:name"],
  ['"job:" + name.trim().toLowerCase()', "", "job:name"],
  ['"job:" + name.replace(/ /g, "-")', "", "job:name"],
  ['"job:" + name.split("/").join(":")', "", "job:name"],
  ['"job:" + encodeURIComponent(name)', "", "job:name"],
  ['"job:" + JSON.stringify(name)', "", 'job:"name"'],
  ['"job:" + name.id', "", "job:id"],
  ['"job:" + (name || "all")', "", "job:all"],
  ['"job:{}".replace("{}", name)', "", "job:name"],
  ["PREFIX + name", 'const PREFIX = "job:";', "job:name"],
  ['KEYS.prefix + ":" + name', 'const KEYS = { prefix: "job" };', "job:name"],
  ["PREFIX + name", 'const PREFIX = process.env.PREFIX || "job:";', "job:name"],
  ["keyOf(name)", 'const keyOf = (id) => "job:" + id;', "job:name"],
  ["lockKey(name)", 'function lockKey(id) { return "job:" + id; }', "job:name"],
  ["keyOf(name)", 'function keyOf(id) { let key = "job:"; key += id; return key; }', "job:name"],
  ["keyOf(name)", 'function keyOf(id) { id += ":lock"; return id; }', "name:lock"],
  ["keyOf(name)", 'function keyOf(id) { const parts = ["job"]; parts.push(id); return parts.join(":"); }', "job:name"],
  ["keyOf(name)", 'const keyOf = (id) => (id.startsWith("job:") ? id : "job:" + id);', "job:name"],
  [
    "keyOf(name)",
    'function keyOf(id) { if (typeof id !== "string") throw new Error("Bad: " + id); return "job:" + id; }',
    "job:name",
  ],
  ["keyOf(name)", 'function keyOf(id) { if (!id.startsWith("job:")) id = "job:" + id; return id; }', "job:name"],
  ["keyOf(name)", 'function keyOf(id) { if (!id.endsWith(":lock")) id += ":lock"; return id; }', "name:lock"],
  ["PREFIX + name", 'const { PREFIX } = require("./config");', expect.stringMatching(/.name$/)],
  ["lockKey(name)", 'const { lockKey } = require("./keys");', "lockKey:name"],
  [
    '"job:" + createHash("sha1").update(name).digest("hex")',
    'const { createHash } = require("crypto");',
    expect.stringMatching(/^job:/),
  ],
  ['keyOf("job", name)', 'const keyOf = (...parts) => parts.join(":");', "job:name"],
  ['keyOf("job", name)', 'const keyOf = (kind, id) => kind + ":" + id;', "job:name"],
  ["keys.lock(name)", 'const keys = { lock: (id) => "job:" + id };', "job:name"],
  ["Keys.lock(name)", 'class Keys { static lock(id) { return "job:" + id; } }', "job:name"],
  ["lockKey(name)", 'const lockKey = (exports.lockKey = (id) => "job:" + id);', "job:name"],
  ["keyOf(name)", 'const prefixed = (prefix) => (id) => prefix + id; const keyOf = prefixed("job:");', "job:name"],
  ['path.join("job", name)', 'const path = require("path");', "job/name"],
  ['path.posix.join("job", name)', 'const path = require("path");', "job/name"],
])("finds the lock whose key is %s, after `%s`", (key, head, lock) => {
  expect(labOfText(moduleWith(key, head))).toMatchObject({ lock, source: { holder: "key" } });
});

it("finds the blind release of a concatenated key", () => {
  const { mistakes } = diagnosisOf(probedResultsOf(searchOf(labOfText(moduleWith('"job:" + name')))));
  expect(mistakes).toMatchObject([{ kind: "deletes-other", line: 4 }]);
});
