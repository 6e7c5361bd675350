import { leader } from "../cluster.ts";
import { eventsOf, expect, test } from "./host.ts";

for (const [kind, options] of [
  ["a story's film", { story: "crash-the-leader" }],
  ["a live run", { seed: 7 }],
] as const) {
  test(`${kind} handles every request type, and reports who performed each action`, async ({ page, hosts }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    await hosts.mount(page, options);
    const seen = await page.evaluate(async () => {
      const rule = (asking: Promise<unknown>) => asking.catch((error: { rule: string }) => error.rule);
      const there = await mounted.seek(0.6);
      const stepped = await mounted.step({ kind: "message" });
      const unknown = await rule(mounted.do({ type: "crash", process: "n9" }));
      await mounted.do({ type: "crash", process: "leader" });
      const again = await rule(mounted.do({ type: "crash", process: "leader" }));
      await mounted.set({ speed: mounted.ready.steps.length > 0 ? "max" : 1 });
      const { term } = await mounted.until("leader", ({ id }) => id !== null, { within: 30 });
      const { playing } = await mounted.pause();
      const pictures = [await mounted.picture({ as: "svg" }), await mounted.picture({ as: "png", width: 400 })];
      const types = pictures.map(({ type }) => type);
      return { at: there.at, moved: stepped.at > there.at, unknown, again, later: (term ?? 0) > 1, playing, types };
    });
    expect(seen).toEqual({
      at: 0.6,
      moved: true,
      unknown: "unknown-process",
      again: "no-leader",
      later: true,
      playing: false,
      types: ["image/svg+xml", "image/png"],
    });
    await leader(page.frameLocator("iframe")).click();
    await expect
      .poll(() => eventsOf(page, "acted"))
      .toMatchObject([{ by: "host" }, { by: "reader", command: { type: "crash" } }]);
    const [before, after] = await page.evaluate(async () => [
      await mounted.pause(),
      await mounted.open({ s: await mounted.link() }),
    ]);
    expect(after?.at).toBe(before?.at);
  });
}

for (const [kind, story] of [
  ["story", "pause-open-write"],
  ["case", "pause-fenced-write"],
] as const) {
  test(`a lock ${kind} reports its holders, their overlap and its verdict`, {
    tag: kind === "story" ? [] : "@long",
  }, async ({ page, hosts }) => {
    await hosts.mount(page, { story });
    const { says } = await page.evaluate(() => mounted.set({ speed: "max" }).then(() => mounted.until("verdict")));
    expect(says).toMatch(kind === "story" ? /lost/ : /refuse|fence/i);
    expect(await eventsOf(page, "overlap")).toMatchObject([{ who: ["A", "B"] }]);
    expect(await eventsOf(page, "lock")).toContainEqual(expect.objectContaining({ holds: "B", believes: ["A", "B"] }));
    await expect(page.frameLocator("iframe").getByText(kind === "story" ? "Next chapter:" : "The end.")).toBeVisible();
  });
}

test("only the parent window gets responses; malformed and flooding requests are rejected, and the frame keeps working", async ({
  page,
  hosts,
}) => {
  // Unlike embed.html, the player downloads each story, which the flood below relies on.
  const player = hosts.frame("story=figure-8").replace("embed.html", "player.html");
  await page.goto(hosts.page(`${player}<iframe name="sibling"></iframe>`));
  await page.frame("sibling")?.evaluate(() => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => (parent.document.title = "answered");
    parent.frames[0]?.postMessage({ lockstep: 1, type: "hello" }, "*", [port2]);
  });
  const host = await page.evaluateHandle(() => {
    const { port1, port2 } = new MessageChannel();
    const answers: string[] = [];
    let sent = 0;
    port1.onmessage = ({ data }) => {
      if ("id" in data && data.type !== "leader") answers[data.id ?? 0] = data.rule ?? data.type;
    };
    frames[0]?.postMessage({ lockstep: 9, type: "hello" }, "*", [port2]);
    const send = (request: object | null) => {
      port1.postMessage(request && { ...request, id: sent });
      sent += 1;
    };
    return { answers, send };
  });
  const ask = (requests: (object | null)[]) => host.evaluate(({ send }, all) => all.forEach(send), requests);
  const answered = () => host.evaluate(({ answers }) => answers.filter(Boolean));
  await ask([
    null,
    { type: "constructor" },
    { type: "play", more: 1 },
    { type: "seek", to: Number.NaN },
    { type: "seek", to: "step:77" },
    { type: "open", story: "none" },
    { type: "open", s: "1.AAAA" },
    { type: "do", command: { type: "eval" } },
    { type: "seek", to: "step:2" },
  ]);
  const first = "unknown-message unknown-message invalid invalid unknown-mark unknown-story bad-link invalid done";
  await expect.poll(answered).toEqual(first.split(" "));
  await expect(page.frameLocator("[title=Story]").getByText("2 of 7")).toBeVisible();

  // A slow machine may never reach the limit per second. So the flood waits behind a story whose download is held.
  const release = hosts.hold();
  await ask([{ type: "open", story: "crash-the-leader" }, ...Array.from({ length: 299 }, () => ({ type: "pause" }))]);
  const flood = async () => (await answered()).slice(9);
  const refused = Array.from({ length: 250 }, () => "too-many");
  await expect.poll(flood).toEqual(refused);
  release();
  await expect.poll(flood).toEqual([...Array.from({ length: 50 }, () => "done"), ...refused]);
  await expect(page).toHaveTitle("Host");
});

test("an excerpt plays from its scene to its end, and reports that it ended", async ({ page, hosts }) => {
  await hosts.mount(page, { story: "pause-open-write", at: "step:2", until: "overlap" });
  const stop = await page.evaluate(() => mounted.set({ speed: "max" }).then(() => mounted.until("paused")));
  expect(stop).toMatchObject({ why: "until", step: 3 });
  expect(await eventsOf(page, "overlap")).toMatchObject([{ at: stop.at }]);
  await expect(page.frameLocator("iframe").getByText("This excerpt ends here.")).toBeVisible();
});
