import { spawn } from "node:child_process";
import { env, platform, stdout } from "node:process";

/**
 * Says where the page is served.
 *
 * @param {string} address
 * @param {boolean} open whether a browser is to show it
 */
export function announce(address, open) {
  stdout.write(`\n  Lockstep: ${address}\n\n  Ctrl+C ends it.\n`);
  if (open) openInBrowser(address);
}

/**
 * As far as there is a screen; where there is none, the printed address is enough.
 *
 * @param {string} url
 */
function openInBrowser(url) {
  if (platform === "linux" && env["DISPLAY"] === undefined && env["WAYLAND_DISPLAY"] === undefined) return;
  const [program, args] =
    platform === "darwin"
      ? ["open", [url]]
      : platform === "win32"
        ? ["cmd", ["/c", "start", "", url]]
        : ["xdg-open", [url]];
  const child = spawn(program, args, { stdio: "ignore", detached: true });
  child.on("error", () => stdout.write("  (no browser could be opened)\n"));
  child.unref();
}
