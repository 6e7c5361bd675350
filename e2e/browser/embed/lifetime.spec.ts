/** No promise of the SDK waits for ever, whatever happens to its frame. */
import type { StoryElement } from "../../../app/sdk/element.ts";
import { expect, test } from "./host.ts";

const STORY = "crash-the-leader";

for (const ending of ["close", "reload", "remove"] as const)
  test(`a pending until() is rejected on ${ending}, and so are later requests`, async ({ page, hosts }) => {
    await hosts.mount(page, { story: STORY });
    const rules = await page.evaluate(async (how) => {
      const rule = (promise: Promise<unknown>) => promise.catch((error: { rule: string }) => error.rule);
      await mounted.set({ speed: 0.001 });
      const waiting = rule(mounted.until("overlap"));
      await mounted.set({});
      if (how === "close") mounted.close();
      else if (how === "remove") mounted.frame.remove();
      else mounted.frame.src = mounted.frame.src.replace("#", "?again#");
      return [await waiting, await rule(mounted.pause())];
    }, ending);
    expect(rules).toEqual(["closed", "closed"]);
  });

test("connect() gives a working stage after its frame has reloaded", async ({ page, hosts }) => {
  await hosts.mount(page, { story: STORY });
  const at = await page.evaluate(async () => {
    await mounted.set({ speed: 0.001 });
    const closed = mounted.until("overlap").catch(() => null);
    mounted.frame.src = mounted.frame.src.replace("#", "?again#");
    await closed;
    return (await (await Lockstep.connect(mounted.frame)).seek(0.6)).at;
  });
  expect(at).toBe(0.6);
});

for (const change of ["removed", "given another story"] as const)
  test(`an element that is ${change} rejects requests pending on its old frame`, async ({ page, hosts }) => {
    const element = `<lockstep-story story="${STORY}"></lockstep-story>`;
    await page.goto(hosts.page(`<script src="${hosts.site}lockstep.js"></script>${element}`));
    const rule = await page.evaluate(async (how) => {
      const story = document.querySelector<StoryElement>("lockstep-story");
      const stage = await story?.ready;
      await stage?.set({ speed: 0.001 });
      const waiting = stage?.until("overlap").catch((error: { rule: string }) => error.rule);
      if (how === "removed") story?.remove();
      else story?.setAttribute("story", "lease");
      return await waiting;
    }, change);
    expect(rule).toBe("closed");
  });

test("connect() loads a lazy frame that is far below the viewport", async ({ page, hosts }) => {
  const frame = hosts.frame(`story=${STORY}`).replace("<iframe", '<iframe loading="lazy"');
  await page.goto(
    hosts.page(`<script src="${hosts.site}lockstep.js"></script><div style="height:30000px"></div>${frame}`),
  );
  const version = await page.evaluate(
    async () => (await Lockstep.connect(document.querySelector("iframe") as HTMLIFrameElement)).ready.version,
  );
  expect(version).toBe(1);
});
