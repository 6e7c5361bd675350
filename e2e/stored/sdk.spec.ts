/** Released runs and names, as a host page sees them. */
import { expect, test } from "../browser/embed/host.ts";
import { type Observed, RELEASED_RUNS } from "./corpus.ts";
import { unpack } from "./page-facts.mjs";
import { words } from "./surface.ts";

const METHODS = words("play pause next back link seek do step open set picture");
/** `runs.test.ts` replays every run to its hashes, so CI's browser embeds one link and one file. */
const IN_CI = new Set(["e10-raft-crash", "lock-fair-pause-story.lockstep.json"]);
const tagOf = (name: string) => (IN_CI.has(name) ? [] : "@long");

for (const { name, packed, kept } of RELEASED_RUNS)
  test(`${name} reports the same state at its moment and five seconds later`, { tag: tagOf(name) }, async ({
    page,
    hosts,
  }) => {
    await hosts.mount(page, { s: packed });
    const reaches = (expected: Observed) =>
      expect
        .poll(async () => {
          const { link, ...state } = await page.evaluate(observe);
          return { ...state, n: unpack(link)?.n, hash: unpack(link)?.hash };
        })
        .toEqual(expected);
    await reaches(onItsCaption(kept.moment, packed));
    await page.evaluate((seconds) => mounted.seek(seconds), kept.later.seconds);
    await reaches(kept.later);
  });

/** A release stopped a microsecond before a caption's moment. A story now rests on that moment itself. */
function onItsCaption(moment: Observed, packed: string): Observed {
  const captions = unpack(`#s=${packed}`)?.story?.captions ?? [];
  const caption = captions.find(({ at }) => Math.round((at - moment.seconds) * 1e6) === 1);
  return { ...moment, seconds: caption?.at ?? moment.seconds };
}

/** Runs in the host page. */
async function observe() {
  const link = await mounted.link();
  const latest = (type: string, field: string) =>
    Reflect.get(heard.findLast((event) => event.type === type) ?? {}, field) ?? null;
  return {
    link,
    seconds: mounted.now.at,
    leader: latest("leader", "id"),
    term: latest("leader", "term"),
    holds: latest("lock", "holds"),
    believes: latest("lock", "believes")?.toSorted() ?? [],
    committed: latest("committed", "index"),
    broken: latest("rule-broken", "rule"),
  };
}

test("the element, the stage and the globals keep their members", async ({ page, hosts }) => {
  await hosts.mount(page, { story: "lease" });
  await page.addScriptTag({ url: `${hosts.site}lockstep-reveal.js` });
  const found = await page.evaluate(() => {
    const element = Object(customElements.get("lockstep-story"));
    return {
      attributes: element.observedAttributes,
      element: Object.getOwnPropertyNames(element.prototype),
      stage: Object.keys(mounted),
      ready: Object.keys(mounted.ready),
      globals: Object.keys(Lockstep),
      plugin: Reflect.get(globalThis, "RevealLockstep")().id,
    };
  });
  expect(found).toEqual({
    attributes: expect.arrayContaining(
      words("site story s src at until start show act keys size speed theme sandbox seed members timing"),
    ),
    element: expect.arrayContaining([...METHODS, "ready"]),
    stage: expect.arrayContaining([...METHODS, ...words("on until close ready now frame")]),
    ready: expect.arrayContaining(words("version title steps marks endsAt at step playing event")),
    globals: expect.arrayContaining(["mount", "connect"]),
    plugin: "lockstep",
  });
});
