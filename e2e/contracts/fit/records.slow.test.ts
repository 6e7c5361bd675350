/** The lessons with a record or with statements: the exported still of each scene shows what its caption names. */
import { describe, expect, it } from "vitest";
import { clipOf, imageAt } from "../../../app/features/export/clip.ts";
import { NARROW, WIDE } from "../../../app/views/image/frame.ts";
import { loadLang } from "../../../app/i18n/language.ts";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { Explorer } from "../narration/explore.ts";

await loadLang("en");

/** The texts of each still. Those after `=` are a field's or a request's value, and must follow it at once. */
const LESSONS = {
  "kubernetes-lease": [
    "Lease “leader”, in etcd|holderIdentity=A|resourceVersion=3 → 4|renews in 2 s",
    "leaseDurationSeconds=15|GET=→ resourceVersion 4|no change for 0 of 15 s",
    "holderIdentity=A|no change for 1 of 15 s",
    "holderIdentity=A → B|GET=→ resourceVersion 5|PUT resourceVersion 5|no change for 15 of 15 s",
    "holderIdentity=B|paused,=renewal 15 s overdue|counted 15 s, took over",
    "isolated,=gave up: no renewal in 10 s|GET=→ no answer|counted 17 s, took over",
    "isolated,=trying to renew: 8 of 10 s|its clock runs at 1.5×,=counted 15 s, took over",
    "leaseTransitions=1",
  ],
  "redisson-watchdog": [
    "hash “lock”, on n1|field=A’s thread|hold count=1|TTL=30 s|watchdog renews in 10 s",
    "SUBSCRIBE=→ OK|EVAL lock 30 s=→ busy, 28 s left|asleep for up to 28 s|TTL=28 s",
    "TTL=20 s → 30 s|EVAL renew|watchdog is renewing",
    "Yes. Renewed 2 s ago.|watchdog renews in 8 s|TTL=28 s",
    "field=B’s thread|paused,=watchdog 20 s overdue",
    "EVAL lock 10 s=→ locked|TTL=10 s|no watchdog",
    "EVAL unlock=→ not the owner|IllegalMonitorStateException",
    "EVAL lock 30 s=→ token 1|EVAL lock 30 s=→ token 2|token (own key)=2",
  ],
  "redisson-replica": [
    "n1=A’s thread|n2=does not have it|EVAL lock 30 s, no WAIT=→ locked",
    "n1=A’s thread|n2=does not have it",
    "n1=is down|n2=B’s thread",
    "EVAL lock 30 s; WAIT=→ locked, 0 replicas|EVAL unlock; WAIT",
    "n1=is down|n2=A’s thread",
    "n2=is down|EVAL lock 30 s, no WAIT=→ token 1",
    "hash “lock” + token key|n2=B’s thread=1=30 s=1",
  ],
  "postgres-lock-table": [
    "row “job” in table locks|n1=A=in 30 s=1|n2=shows no such row|n3=shows no such row",
    "n1=A|n2=shows no such row",
    "n1=is down|n2=B=in 30 s=1|INSERT … WHERE until < now()=→ 1 row, token 1",
    "INSERT … WHERE until < now()=→ no answer yet|n2=shows no such row",
    "n2=A=in 30 s|UPDATE … WHERE owner = me=→ 1 row|INSERT … WHERE until < now()=→ 0 rows",
  ],
  "postgres-pool": [
    "pg_advisory_lock=→ locked|session 101 · in the pool=locked for A",
    "session 101 · in the pool=locked for A=idle",
    "session 101 · in the pool=locked for A and B",
    "locked for A and B",
    "session 101 · lent to A=locked for A=idle in transaction|session 102 · lent to B=waits for the lock",
    "COMMIT=→ OK|session 101 · in the pool=no lock|session 102 · lent to B=locked for B",
    "session 101 · lent to A=locked for A|session 102 · lent to B=waits for the lock",
    "session 101 · in the pool=locked for A|pg_advisory_lock=→ no answer yet",
  ],
  "postgres-row-lock": [
    "BEGIN; SELECT … FOR UPDATE=→ 1 row|BEGIN; SELECT … FOR UPDATE=→ no answer yet",
    "session 101 · used by A=locked for A=idle in transaction|idle timeout=none",
    "session 102 · used by B=waits for the lock",
    "session 101 has ended|session 102 · used by B=locked for B",
    "session 101 has ended|idle timeout=in 10 s",
    "session 101 has ended",
    "UPDATE … token + 1=→ 1 row, token 1|BEGIN; SELECT … AND token = 2 FOR UPDATE|token=1 → 2",
    "token=2|SELECT 1=→ 1 row|idle timeout=in 9 s",
  ],
  "postgres-version": [
    "SELECT=→ value 0, version 0",
    "UPDATE value = 1, version + 1=→ 1 row",
    "UPDATE value = 1, version + 1 WHERE version = 0=→ 0 rows",
    "SELECT=→ value 1, version 1|UPDATE value = 2, version + 1 WHERE version = 1=→ 1 row",
    "INSERT id; COMMIT=→ no answer yet",
    "INSERT id; COMMIT=→ no answer|SELECT …, EXISTS (id)=→ value 1, version 1, id found",
  ],
  "version-column": [
    "get=→ value 0, version 0",
    "paused",
    "put 1 if version = 0=→ written|the count · version 2=1",
    "put 1 if version = 0=→ no answer yet",
    "put 1 if version = 0=→ refused|get=→ value 1, version 2",
    "put 2 if version = 2=→ written",
  ],
};

function textsOf(svg: string): string {
  const texts = Array.from(svg.matchAll(/<text[^>]*>([^<]*)/g), ([, text = ""]) => text.replaceAll("&#60;", "<"));
  return `|${texts.join("|")}|`;
}

describe.each(Object.entries(LESSONS))("%s", (id, stills) => {
  it("shows what each caption names, and marks the field that its scene names", async () => {
    const story = NARRATED_STORIES.find((one) => one.id === id)!;
    const explorer = new Explorer(story);
    expect(stills).toHaveLength(story.script.scenes.length);
    for (const [index, still] of stills.entries()) {
      await explorer.open(index);
      const { replay, chapter } = explorer.player.state;
      const { stillTime, field } = chapter.scenes.find((scene) => scene.index === index)!;
      for (const frame of [WIDE, NARROW]) {
        const svg = imageAt(clipOf(story.script, replay, chapter), stillTime, { lang: "en", theme: "light" }, frame);
        const texts = textsOf(svg);
        const missing = still.split("|").filter((text) => !texts.includes(`|${text.replaceAll(/(?<! )=/g, "|")}|`));
        expect.soft(missing, `scene ${index + 1} at ${frame.width}: ${texts}`).toEqual([]);
        expect.soft(/data-named="(\w+)"/.exec(svg)?.[1]).toBe(field);
      }
    }
  });
});
