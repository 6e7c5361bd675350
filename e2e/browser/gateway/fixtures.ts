/** Playwright fixtures that serve the gateway's page and run real client programs against it. */
import type { ChildProcess } from "node:child_process";
import { start as spawn, which } from "../../../scripts/lib/process.ts";
import { findEtcd } from "../../conformance/etcd/installed.ts";
import { launch, type LaunchedGateway, WITH_PAGE } from "../../fixtures/gateway/launch.ts";
import { NEWEST } from "../../../engine/systems/etcd/core/releases.ts";
import { leader } from "../cluster.ts";
import { expect, test as base } from "../harness.ts";

export interface Ended {
  readonly code: number | null;
  readonly output: string;
}

type Start = (command: readonly string[], env?: Readonly<Record<string, string>>) => Promise<Ended>;

export const test = base.extend<
  { start: Start; gateway: LaunchedGateway & { readonly start: Start } },
  { served: LaunchedGateway }
>({
  /** The server outlasts every page that uses it. Each page has its own cluster. */
  served: [
    async ({ browserName: _any }, use) => {
      const served = await launch(WITH_PAGE);
      await use(served);
      served.child.kill();
    },
    { scope: "worker" },
  ],
  async start({ browserName: _any }, use) {
    const children: ChildProcess[] = [];
    await use(([program = "", ...args], env = {}) => {
      const { child, exit } = spawn(program, args, { env, output: "keep" });
      children.push(child);
      return exit;
    });
    for (const child of children) child.kill("SIGKILL");
  },
  async gateway({ page, served, start }, use) {
    await page.goto(served.address);
    await expect(leader(page)).toHaveCount(1);
    const [bare, urls] = [served.endpoints.join(), served.endpoints.map((one) => `http://${one}`).join()];
    const env = { ETCDCTL_ENDPOINTS: bare, ETCD_ENDPOINTS: bare, ETCD_URLS: urls };
    await use({ ...served, start: (command, more) => start(command, { ...env, ...more }) });
  },
});

/** The first call on a machine builds etcd. Those minutes do not count against the test's time limit. */
function findEtcdctl(): string | undefined {
  const { timeout } = test.info();
  const startedMs = performance.now();
  const path = findEtcd(NEWEST)?.etcdctl;
  if (timeout > 0) test.setTimeout(timeout + Math.ceil(performance.now() - startedMs));
  return path;
}

export function installed(program: string): string {
  const path = program === "etcdctl" ? findEtcdctl() : which(program);
  test.skip(!path, `${program} is not installed`);
  return path ?? "";
}
