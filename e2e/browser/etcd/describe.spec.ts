/** The dialog that describes an operator's own cluster. */
import { AxeBuilder } from "@axe-core/playwright";
import { jsonIn, openPanel, shareLink } from "../cluster.ts";
import { button, expect, press, test } from "../harness.ts";

const LIST = `$ etcdctl member list
${[3, 1, 5, 2, 4].map((i) => `8e9e0${i}, started, etcd-${i}, https://10.0.0.${i}:2380, https://10.0.0.${i}:2379, false`).join("\r\n")}
fd4223, started, <b>spare</b>, https://10.0.0.6:2380, https://10.0.0.6:2379, true`;

test("an operator pastes five members into three sites, and edits them from the settings", async ({ page }) => {
  const dialog = page.getByRole("dialog", { name: "Describe your cluster" });
  await page.goto("/?sandbox=etcd&stack=1");
  await press(page, "More controls");
  await press(page, "Describe your cluster…");
  await press(page, "Three sites");
  await dialog.getByLabel("Paste etcdctl member list").fill(LIST);
  await expect(dialog).toContainText("Left out 1 learner (<b>spare</b>)");
  await expect(dialog).toContainText("The majority is 3 of 5 members.");
  await expect(dialog.getByRole("listitem")).toHaveText([/^Can lose site-a/, /^Can lose site-b/, /^Can lose site-c/]);
  expect((await new AxeBuilder({ page }).include("dialog[open]").analyze()).violations).toEqual([]);
  await press(page, "Start this cluster");
  await expect(page.locator("[data-lane]")).toHaveCount(5);

  const settings = await openPanel(page, "Cluster");
  await expect(settings).toContainText("Your cluster has 5 members in site-a, site-b, and site-c.");
  await button(settings, "Edit your cluster…").click();
  await expect(dialog.getByLabel("Name of member 5")).toHaveValue("etcd-5");
  await press(page, "Remove member 5");
  await press(page, "Two sites");
  await expect(dialog.getByRole("listitem")).toHaveText([/^Cannot lose site-a/, /^Cannot lose site-b/]);
  await press(page, "Start this cluster");
  await expect(page.locator("[data-lane]")).toHaveCount(4);
  const shared = jsonIn(await shareLink(page));
  expect(shared).toContain("etcd-4");
  expect(shared).not.toContain("10.0.0");
});

test("on a phone, in Chinese and by keyboard, a bad name is refused and nothing typed is lost", async ({ page }) => {
  const dialog = page.getByRole("dialog", { name: "描述你的集群" });
  const name = (row: number) => dialog.getByLabel(`成员 ${row} 的名称`);
  const open = async (entry: string): Promise<void> => {
    await button(page, "更多操作").press("Enter");
    await button(page, entry).press("Enter");
  };
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("/?lang=zh");
  await open("描述你的集群…");
  await button(dialog, "三个站点").press("Enter");
  await name(1).fill("北京-1");
  await name(2).fill("北京-1");
  await name(2).press("Enter");
  await expect(name(1)).toBeFocused();
  await expect(name(1)).toHaveAccessibleDescription("这个名称重复了。");
  expect(await dialog.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
  await page.keyboard.press("Escape");
  await expect(button(page, "更多操作")).toBeFocused();

  await open("描述你的集群…");
  await expect(name(1)).toHaveValue("北京-1");
  await name(2).fill("北京-2");
  await name(2).press("Enter");
  await expect(page.locator("[data-lane]")).toHaveCount(5);
  await open("编辑你的集群…");
  await button(dialog, "恢复默认集群").press("Enter");
  await expect(page.locator("[data-lane]")).toHaveCount(3);
});
