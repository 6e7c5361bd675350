import { spawn } from "node:child_process";
import { env, platform, stdout } from "node:process";

/**
 * Prints the page's URL.
 *
 * @param {string} address
 * @param {boolean} open whether to open it in a browser
 */
export function announce(address, open) {
  stdout.write(`\n  Lockstep: ${address}\n\n  Press Ctrl+C to stop.\n`);
  if (open) openInBrowser(address);
}

/**
 * Opens the URL in the default browser. Does nothing on Linux without a display.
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
  child.on("error", () => stdout.write("  (could not open a browser)\n"));
  child.unref();
}
