/** The journeys that run in every engine. Firefox takes seconds to start, so several journeys share one test. */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect } from "@playwright/test";
import { policyFor, snippetFor, YOUR_SITE } from "../../../app/features/share/embed/snippets.ts";
import { readText, write } from "../../../scripts/lib/files.ts";
import { hashIn } from "../cluster.ts";
import { DIST, listen, serveFolder } from "../embed/host.ts";
import { writePage } from "../embed/post.ts";
import { storedBy } from "../../stored/stored.ts";
import { ENGINES, test } from "./fixture.ts";
import type { Visitor } from "./visitor.ts";
import { variantOf } from "../tiers.ts";

const STORY = { story: "crash-the-leader" };
const KIT = { site: "lockstep/", isExported: true, title: "A run", lang: "en" } as const;

async function crashLeader(visitor: Visitor): Promise<string> {
  const [, id] = await visitor.see(/^(n\d): leader/m);
  await visitor.click(new RegExp(`^${id}: leader`));
  await visitor.see(new RegExp(`${id}: crashed`));
  return String(id);
}

async function replaceLeader(visitor: Visitor): Promise<void> {
  await visitor.see(new RegExp(`(?!${await crashLeader(visitor)})n\\d: leader`));
}

/** Runs in the page. It takes the PNG in place of the browser's download. */
async function coloursInScreenshot(): Promise<number> {
  const png = await new Promise<Blob>((resolve) => {
    HTMLAnchorElement.prototype.click = () => {};
    URL.createObjectURL = (blob) => (resolve(blob as Blob), "");
    const row = [...document.querySelectorAll("[role=group], fieldset")].find((one) =>
      one.textContent.startsWith("Screenshot"),
    );
    [...row!.querySelectorAll("button")].find((one) => one.textContent === "PNG")!.click();
  });
  const context = document.createElement("canvas").getContext("2d")!;
  context.drawImage(await createImageBitmap(png), 0, 0, 300, 150);
  return new Set(new Uint32Array(context.getImageData(0, 0, 300, 150).data.buffer)).size;
}

/** Runs in the page, and ends when every request has been answered or blocked. */
async function requestFrom(server: string): Promise<{ ranInline: boolean }> {
  const add = (tag: string, fields: object) => document.head.append(Object.assign(document.createElement(tag), fields));
  for (const tag of ["script", "img"])
    await new Promise((settle) => add(tag, { src: `${server}/${tag}`, onload: settle, onerror: settle }));
  await fetch(`${server}/fetch`, { mode: "no-cors" }).catch(() => null);
  add("script", { text: "document.body.dataset.ranInline = ''" });
  return { ranInline: "ranInline" in document.body.dataset };
}

/** Every other test runs in Chromium, and WebKit is the one that needs a policy of its own for a kit. */
const IN_CI = new Set(["Firefox site", "WebKit kit"]);
const tierOf = (name: string) => ({ tag: IN_CI.has(name) ? [] : "@long" });

for (const engine of ENGINES)
  test.describe(engine, () => {
    test.use({ engine });

    test("the site", tierOf(`${engine} site`), async ({ visitor }) => {
      await test.step("crash the leader in the whole stack", async () => {
        await visitor.open("?sandbox=locks&stack&speed=1");
        await visitor.see(/A’s key/);
        await replaceLeader(visitor);
      });
      await test.step("open a link that Chromium made, get its hash, and continue its run", async () => {
        const link = storedBy("runtime-2").storedLink("lock-stack");
        await visitor.open(link);
        await visitor.see(/18\.133.*n3: leader, term 2/s);
        await visitor.click(/^Share/);
        expect(hashIn(await visitor.read(/^Link/))).toBe(hashIn(`https://a.example/${link}`));
        expect(await visitor.evaluate(coloursInScreenshot)).toBeGreaterThan(50);
        await visitor.click(/^Close/);
        await crashLeader(visitor);
      });
    });

    test("a kit over HTTP", tierOf(`${engine} kit`), async ({ visitor, installed: { lockstep, folder } }) => {
      expect(lockstep("export", STORY.story, "lock-queue", "blog/lockstep/")).toMatchObject({ status: 0 });
      const headers = new Map<string, string>();
      const site = await serveFolder(folder, headers);
      let posts = 0;
      const publish = async (code: string) => {
        await writePage(join(folder, "blog"), code);
        await visitor.open(`${site}blog/post.html?${++posts}`);
      };
      const requests: unknown[] = [];
      const elsewhere = await listen(({ url }, response) => response.end(String(requests.push(url))));

      await test.step("a story in a page, whose policy blocks what the page itself may do", async () => {
        await publish(snippetFor("HTML", { ...KIT, named: STORY }));
        expect(await visitor.evaluate(requestFrom, `${elsewhere}/page`)).toEqual({ ranInline: true });
        await visitor.click(/Play/);
        await visitor.enterEmbed();
        await crashLeader(visitor);
        expect(await visitor.evaluate(requestFrom, `${elsewhere}/frame`)).toEqual({ ranInline: false });
        expect(requests).toEqual(["/page/script", "/page/img", "/page/fetch"]);
      });
      await test.step("a story in reveal.js", async () => {
        await publish(snippetFor("reveal.js", { ...KIT, named: STORY }));
        await visitor.enterEmbed();
        await crashLeader(visitor);
      });
      await test.step("the README's lines, under the policy that the Embed dialog prints", async () => {
        const embed = { ...KIT, named: { story: "lock-queue", stack: "1" } };
        headers.set(
          "content-security-policy",
          `default-src 'none'; ${policyFor("HTML", embed).replace(YOUR_SITE, site)}`,
        );
        await publish(/```html\n(.*?)```/s.exec(readText("README.md"))![1]!);
        await visitor.enterEmbed();
        await visitor.click(/^Crash the leader/);
        await visitor.see(/n[23] (?:is elected for term 2|now leads)/);
        await visitor.see(/A lock queue that never ends/);
      });
    });

    test(
      "a page on disk, with a player from a server, from disk and in one file",
      variantOf("a kit over HTTP"),
      async ({ visitor, installed, baseURL }) => {
        expect(installed.lockstep("export", "lease", "lease.html").status).toBe(0);
        const frames = [
          ["allow-scripts", `${baseURL}/player.html#story=lease`],
          ["allow-scripts allow-same-origin", `${DIST.href}player.html#story=lease`],
          ["allow-scripts", "lease.html"],
        ].map(([sandbox, src]) => `<iframe sandbox="${sandbox}" src="${src}" width="400" height="500"></iframe>`);
        const script = `for (const frame of document.querySelectorAll("iframe"))
        document.body.append(await Lockstep.connect(frame)
          .then((stage) => stage.do({ type: "crash", process: "n1" })).then(() => "crashed;", String));`;
        const host = join(installed.folder, "host.html");
        write(
          host,
          `${frames.join("")}<script src="${baseURL}/lockstep.js"></script><script type="module">${script}</script>`,
        );
        await visitor.open(pathToFileURL(host).href);
        await visitor.see(/(crashed;){3}/);
      },
    );
  });
