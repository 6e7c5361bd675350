/** A user's program outside the editor: in an embed, and in the files that `lockstep export` writes. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { mergeTests } from "@playwright/test";
import { hashIn, shareLink } from "../cluster.ts";
import { test as withHosts } from "../embed/host.ts";
import { expect, test as withPackage } from "../installed.ts";
import { openEditor, SEARCH } from "./editor.ts";

const test = mergeTests(withHosts, withPackage);
const LABEL = "The clients run the author’s own code.";

test("a link plays in an embed, and exports with the runtime", async ({ page, hosts, installed }) => {
  test.slow();
  await openEditor(page, "redlock");
  await expect(page.getByRole("button", { name: "Step C finished" })).toBeVisible(SEARCH);
  const link = await shareLink(page);

  await hosts.mount(page, { s: link });
  await expect(page.frameLocator("iframe").getByText(LABEL)).toBeVisible();
  expect(hashIn(await page.evaluate(() => mounted.link()))).toBe(hashIn(link));

  const exported = (source: string, name: string): string => {
    expect(installed.lockstep("export", source, name)).toMatchObject({ status: 0, stderr: "" });
    return readFileSync(join(installed.folder, name), "utf8");
  };
  expect(exported("fair-lock", "built-in.html")).not.toMatch(/wasm-unsafe-eval|quickjs/);
  expect(exported(link, "own.svg")).toContain("<svg");
  const html = exported(link, "own.html");
  expect(html).toMatch(/'wasm-unsafe-eval'[^]*quickjs[^]*redlock v5/);
  expect(html).not.toMatch(/'unsafe-eval'|etcd3 1/);
  expect(html.length).toBeLessThanOrEqual(2_000_000);
  await page.goto(pathToFileURL(join(installed.folder, "own.html")).href);
  await expect(page.getByText(LABEL)).toBeVisible();
});
