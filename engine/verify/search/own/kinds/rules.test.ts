import { expect, it } from "vitest";
import { SECOND } from "../../../../base/units.ts";
import { ETCD_KEY_RULES, REDIS_KEY_RULES } from "./expiring/rules.ts";
import { SESSION_RULES } from "./session/rules.ts";

it.each([
  ["Redis", REDIS_KEY_RULES],
  ["etcd", ETCD_KEY_RULES],
])("a key in %s has a TTL, and its mistakes are found only if the servers show the holder", (_, rules) => {
  expect(rules).toMatchObject({ hasTtl: true, needsHolder: true });
});

it("an advisory lock has no TTL, and one run holds it for six minutes to outlast a pool's idle timeout", () => {
  expect(SESSION_RULES).toMatchObject({ hasTtl: false, needsHolder: false, longHold: 6 * 60 * SECOND });
});
