/** The gateway page's entry point: the etcd sandbox, with external clients connected to it. */
import program from "virtual:worker-program-gateway";
import { type Coordinator, present } from "../../../engine/index.ts";
import "../../shared/styles/base.css";
import { prepareLang } from "../../i18n/use-text.ts";
import { cacheEngines } from "../../playback/engine/loader.ts";
import { browser } from "../../playback/live/create.ts";
import { MAIN_WORLD } from "../../playback/store/worlds.ts";
import { queryParam, replaceUrl, setQuery } from "../../shared/url/location.ts";
import { connectProgram } from "../../playback/engine/connect-program.ts";
import type { Connect } from "../../playback/engine/engine.ts";
import css from "../../views/external/outside.module.css";
import { useExternalStrings } from "../../views/external/messages.ts";
import { Button } from "../../shared/ui/button.tsx";
import { Dialog } from "../../shared/ui/dialog.tsx";
import { startPage } from "../sandbox/start.tsx";
import { answer, useConfirmation, withConfirmation } from "./confirmation.ts";
import { GatewayPlayer } from "./player.ts";

function ConfirmDialog() {
  const strings = useExternalStrings();
  const disruption = useConfirmation(({ question }) => question?.disruption);
  if (disruption === undefined) return null;
  const [title, text, confirmLabel] = strings.confirmations[disruption];
  return (
    <Dialog title={title} close={strings.close} onClose={() => answer(false)}>
      <p>{text}</p>
      <div className={css["answers"]}>
        <Button look="solid" onClick={() => answer(true)}>
          {confirmLabel}
        </Button>
        <Button onClick={() => answer(false)}>{strings.cancel}</Button>
      </div>
    </Dialog>
  );
}

/** Starts an engine whose coordinator can accept external clients. */
const connectGateway: Connect = (name) => connectProgram(name, program, loadInPage);

async function loadInPage(): Promise<Coordinator> {
  const { inPageCoordinator } = await import("../../../engine/worker/in-page-systems.ts");
  const { createGatewayCoordinator } = await import("../../../engine/worker/gateway-coordinator.ts");
  return inPageCoordinator(createGatewayCoordinator);
}

/** Removes the token from the URL, where it could be copied or seen, and keeps it in this tab for a reload. */
function takeToken(): string | null {
  const [, given] = /^#token=(\w+)$/.exec(location.hash) ?? [];
  if (given !== undefined) sessionStorage.setItem("token", given);
  if (given !== undefined) replaceUrl(location.pathname + location.search);
  setQuery({ sandbox: queryParam("sandbox") ?? "etcd" });
  return sessionStorage.getItem("token");
}

async function start(): Promise<void> {
  const root = present(document.querySelector<HTMLElement>("#root"), "#root");
  const ports = (document.documentElement.dataset["ports"] ?? "").split(",").map(Number);
  const token = takeToken();
  // Shared links open the ordinary site, which cannot open a socket.
  const environment = {
    ...browser,
    connect: cacheEngines(connectGateway),
    linkBase: () => new URL("./", location.href).href,
  };
  const player = new GatewayPlayer(MAIN_WORLD, environment, ports, token && `ws://${location.host}/gateway/${token}`);
  // Browsers freeze background tabs unless they hold a Web Lock.
  void navigator.locks.request("gateway", { mode: "shared" }, () => new Promise(() => undefined));
  addEventListener("hashchange", () => location.hash.startsWith("#token=") && location.reload());
  await prepareLang();
  startPage(root, withConfirmation(player), <ConfirmDialog />);
}

void start();
