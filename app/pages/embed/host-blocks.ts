/**
 * Gets the player's blocks through the host page. A sandboxed frame's requests carry no SameSite cookies, so a site
 * with a login refuses them. The host is not trusted: a block runs only if the frame's policy lists its hash.
 */
import type { BlockRequest, FetchedFile } from "../../sdk/protocol.ts";
import { parsePlayerFile } from "../../shared/player/files.ts";
import type { Packed } from "../../shared/player/manifest.ts";

/** The SDK connects as soon as the frame has loaded. */
export const HANDSHAKE_MS = 3_000;

interface Host {
  readonly port: MessagePort;
  /** Only a page on the frame's own origin offers this port. */
  readonly blocks: MessagePort | undefined;
}

/** Never resolves in a plain iframe. Call this before the frame has loaded. */
export function waitForHost(): Promise<Host> {
  return new Promise((resolve) => {
    addEventListener("message", ({ source, data, ports: [port, blocks] }) => {
      if (source === window.parent && port !== undefined && data?.type === "hello") resolve({ port, blocks });
    });
  });
}

/** @returns null if no host connects in time, or if it cannot fetch the block either */
export async function blockFromHost(host: Promise<Host>, path: BlockRequest): Promise<Packed | null> {
  if (window.parent === window) return null;
  const timeout = new Promise<null>((resolve) => setTimeout(resolve, HANDSHAKE_MS, null));
  const blocks = (await Promise.race([host, timeout]))?.blocks;
  if (blocks === undefined) return null;
  const { port1, port2 } = new MessageChannel();
  const { file } = await new Promise<FetchedFile>((resolve) => {
    port1.onmessage = ({ data }) => resolve(data);
    blocks.postMessage(path, [port2]);
  });
  port1.close();
  try {
    return parsePlayerFile((await file?.text()) ?? "") as Packed;
  } catch {
    // The response is an error page or a login page.
    return null;
  }
}
