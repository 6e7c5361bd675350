/** The gateway's page: time, sharing, and who may reach it. */
import { once } from "node:events";
import { get, type IncomingMessage } from "node:http";
import { join } from "node:path";
import { inflateRawSync } from "node:zlib";
import { AxeBuilder } from "@axe-core/playwright";
import { filesIn } from "../../../bin/server.mjs";
import { TestGrpcClient } from "../../fixtures/gateway/client.ts";
import { ROOT } from "../../../scripts/lib/files.ts";
import { expectLoadedHash, hashIn, leader, openPanel } from "../cluster.ts";
import { expect } from "../harness.ts";
import { test } from "./fixtures.ts";
import { chooseInMenu } from "../header.ts";
import { variantOf } from "../tiers.ts";

test.describe.configure({ mode: "default" });

const bodyOf = (link: string): string =>
  inflateRawSync(Buffer.from(link.split("#s=1.")[1] ?? "", "base64url")).toString();

test("a lock survives a leader crash; seeking back asks first, disconnects programs, and lets them reconnect", async ({
  page,
  gateway,
}) => {
  const [follower = ""] = gateway.endpoints;
  await expect(page.getByText("Point your etcd client at:")).toContainText(gateway.endpoints.join());
  await page.getByRole("button", { name: "Whole stack" }).click();
  await expect(page.getByText("The store has no keys.")).toBeVisible();
  const client = new TestGrpcClient(follower);
  const hungUp = new Promise((resolve) => client.session.on("close", resolve));
  const { id: lease } = await client.call("Lease/LeaseGrant", { ttl: 600 });
  const { key } = await client.call("Lock/Lock", { name: "job", lease });
  await page.getByRole("button", { name: "Crash the leader" }).click();
  await expect(leader(page)).toHaveAccessibleName(/^n[13]/);
  await expect(page.getByText("Has the lock", { exact: true })).toBeVisible();
  await expect(page.getByRole("rowheader", { name: key })).toBeVisible();
  await openPanel(page, "Timeline and captions");
  await expect(page.locator("[data-kind=holder]")).toHaveText("job");

  await openPanel(page, "Scenes");
  await expect(page.locator("[data-panel=asked]")).toContainText(/Lock\s+job/);

  // Asking why leaves the cluster running.
  await page.getByRole("button", { name: /^Why n[13]\?/ }).click();
  await expect(page.getByRole("dialog").getByRole("listitem").first()).toContainText("n2");
  await page.getByRole("application").press("Home");
  await client.call("KV/Range", { key, serializable: true });
  await page.getByRole("button", { name: "Back to the stage" }).click();
  await expect(page.getByRole("dialog")).toHaveCount(0);

  for (const name of [/^Pause$/, /^What if n2/]) {
    await page.getByRole("button", { name }).click();
    await page.getByRole("dialog", { name: "Pause the cluster?" }).getByRole("button", { name: "Cancel" }).click();
  }
  await client.call("Lock/Unlock", { key });

  await page.getByRole("button", { name: /released job/ }).click();
  await page
    .getByRole("dialog", { name: "Go back and disconnect clients?" })
    .getByRole("button", { name: "Go back" })
    .click();
  await hungUp;
  await expect(page.getByText("Clients cannot connect while the run is rewound.").first()).toBeVisible();
  expect((await new AxeBuilder({ page }).include("main").analyze()).violations).toEqual([]);

  await page.getByRole("button", { name: "Play", exact: true }).click();
  await expect(page.getByText("real time", { exact: true })).toBeVisible();
  await expect(() => new TestGrpcClient(follower).call("KV/Range", { key, serializable: true })).toPass();
});

test("time advances without frames; a shared run masks values, and replays without a socket", async ({
  page,
  gateway,
}) => {
  const hide = (value: boolean) =>
    page.evaluate((hidden) => {
      Object.defineProperty(document, "hidden", { value: hidden, configurable: true });
      document.dispatchEvent(new Event("visibilitychange"));
    }, value);
  await hide(true);
  await new TestGrpcClient(gateway.endpoints[0] ?? "").call("KV/Put", { key: "pin", value: "hunter2" });
  await hide(false);

  await page.getByRole("button", { name: "Share" }).first().click();
  const dialog = page.getByRole("dialog");
  const field = dialog.getByRole("textbox", { name: "Link", exact: true });
  expect(bodyOf(await field.inputValue())).toContain("******0");
  const link = await field.inputValue();
  expect(bodyOf(link)).not.toContain("hunter2");
  expect(link).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/#s=1\./);

  // Even in the gateway's own tab, which has the token.
  await page.goto(link.replace("/#", "/gateway.html#"));
  await expect(page.getByText("From the recording")).toBeVisible();
  await expect(new TestGrpcClient(gateway.endpoints[0] ?? "").call("KV/Range", { key: "pin" })).rejects.toThrow();
  await expectLoadedHash(page, hashIn(link));
});

test("the Embed dialog masks its snippet, unless the checkbox is cleared", async ({ page, gateway }) => {
  await new TestGrpcClient(gateway.endpoints[0] ?? "").call("KV/Put", { key: "pin", value: "hunter2" });
  await chooseInMenu(page, "Embed");
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("radio", { name: "from the start to this moment" }).check();
  await dialog.getByRole("radio", { name: "the code" }).check();
  const body = async () =>
    bodyOf(`#s=${/ s="([^"]+)"/.exec(await dialog.getByLabel("Code to paste").inputValue())?.[1]}`);
  expect(await body()).toContain("******0");
  expect(await body()).not.toContain("hunter2");
  const mask = dialog.getByRole("checkbox", { name: "Mask secrets" });
  await mask.uncheck();
  await expect.poll(body).toContain("hunter2");
  await expect(mask).not.toBeChecked();
});

test("a restarted program does not inherit the fault on its old card", async ({ page, gateway }) => {
  const script = `fetch("http://${gateway.endpoints[0]}/v3/kv/put", { method: "POST", body: '{"key":"aGk="}' })
    .then((response) => process.exit(response.ok ? 0 : 1))`;
  const put = async () => (await gateway.start([process.execPath, "-e", script])).code;
  expect(await put()).toBe(0);
  await page.getByRole("button", { name: /^Cut: node’s connection$/ }).click();
  const mend = page.getByRole("button", { name: /^Heal: node’s connection$/ });
  await expect(mend).toBeVisible();
  expect(await put()).toBe(0);
  await expect(page.getByRole("button", { name: "Cut: node 2’s connection" })).toBeVisible();
  await expect(mend).toBeVisible();
});

test(
  "a full record is announced, keeps serving, asks before going back, and saves a file that opens",
  variantOf("time advances without frames"),
  async ({ page, gateway }) => {
    test.setTimeout(400_000);
    const client = new TestGrpcClient(gateway.endpoints[0] ?? "");
    // In a run file each of these bytes takes six, so 32 puts exceed 256 MiB.
    const value = "\0".repeat(1_400_000);
    for (let i = 0; i < 33; i += 1) await client.call("KV/Put", { key: "large", value });
    const notice = page.getByText("The recording is full and ends at");
    await expect(notice).toBeVisible();
    await client.call("KV/Put", { key: "unrecorded" });
    client.session.close();
    await expect(page.getByText("No client is connected.")).toBeVisible();

    await page.getByRole("button", { name: "Share" }).first().click();
    await expect(page.getByRole("dialog")).toContainText("The recording filled up at");
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save", exact: true }).click();
    const file = await (await download).path();
    await page.keyboard.press("Escape");

    await page.getByRole("slider", { name: "Playback position" }).press("Home");
    await page.getByRole("button", { name: "Discard and go back" }).click();
    await expect(page.getByText("Clients cannot connect while the run is rewound.").first()).toBeVisible();
    await expect(notice).toHaveCount(0);

    await page.getByRole("button", { name: "Share" }).first().click();
    await page.getByRole("dialog").locator("input[type=file]").setInputFiles(file);
    await expect(page.getByText("From the recording")).toBeVisible({ timeout: 120_000 });
    await expect(page.getByText("31 requests")).toBeVisible({ timeout: 120_000 });
    await expect(page.getByRole("alert").filter({ hasText: /\S/ })).toHaveCount(0);
  },
);

test("the socket accepts only one origin with its token, and the static site has no socket", async ({ served }) => {
  const { origin, hash } = new URL(served.address);
  const socket = `/gateway/${hash.replace("#token=", "")}`;
  const upgrade = { connection: "upgrade", upgrade: "websocket" };
  for (const [path, headers] of [
    [socket, { ...upgrade, origin: "https://elsewhere.example" }],
    [socket, upgrade],
    [`/gateway/${"0".repeat(32)}`, { ...upgrade, origin }],
    ["/gateway.html", { host: "elsewhere.example" }],
  ] as const) {
    const [response] = (await once(get(origin + path, { headers, agent: false }), "response")) as [IncomingMessage];
    expect(response.resume().statusCode).toBe(403);
  }
  const opens = (folder: string) =>
    [...filesIn(join(ROOT, folder))].flatMap(([name, file]) => (file.includes("new WebSocket") ? [name] : []));
  expect(opens("dist-gateway/page")).not.toEqual([]);
  expect(opens("dist")).toEqual([]);
});

test("without workers, the page's own thread serves the clients", async ({ page, served }) => {
  await page.addInitScript(() => Reflect.deleteProperty(globalThis, "Worker"));
  await page.goto(served.address);
  await expect(leader(page)).toHaveCount(1);
  expect((await new TestGrpcClient(served.endpoints[0] ?? "").call("KV/Put", { key: "k" })).header?.revision).toBe(2);
  expect(page.workers()).toEqual([]);
});
