/**
 * Finds the process that owns a TCP socket, from Linux's `/proc`, without blocking the cluster. Lookups that arrive
 * during a scan share the next one, so a burst of connections reads the tables only a few times.
 */
import { readdir, readFile, readlink } from "node:fs/promises";

export interface SocketOwner {
  readonly pid: number;
  readonly argv: readonly string[];
}

/** A socket's local and remote port, as `/proc/net/tcp` prints them. */
type PortPair = `${string} ${string}`;

/** Captures the two ports and the inode. The inode is 0 once no process has the socket open. */
const ROW = /:(\w{4}) \w+:(\w{4}) \w\w(?: +\S+){5} +([1-9]\d*)/g;

/** The scan that has not started yet. A running scan may have read the table before a new socket was in it. */
let nextScan: { readonly wanted: Set<PortPair>; readonly owners: Promise<Map<PortPair, SocketOwner>> } | null = null;
let lastScan: Promise<unknown> = Promise.resolve();
/** Searched first, because a client usually opens several connections. */
let lastPid = process.pid;

/** Lookups finish in the order of the calls, so connections reach the cluster in the order of their arrival. */
export async function socketOwner(localPort: number, remotePort: number): Promise<SocketOwner | null> {
  const hex = (port: number): string => port.toString(16).toUpperCase().padStart(4, "0");
  const ports: PortPair = `${hex(localPort)} ${hex(remotePort)}`;
  if (nextScan === null) {
    const wanted = new Set<PortPair>();
    const owners = lastScan.then(() => {
      nextScan = null;
      return scan(wanted);
    });
    nextScan = { wanted, owners };
    lastScan = owners.catch(() => undefined);
  }
  nextScan.wanted.add(ports);
  return (await nextScan.owners).get(ports) ?? null;
}

async function scan(wanted: ReadonlySet<PortPair>): Promise<Map<PortPair, SocketOwner>> {
  const owners = new Map<PortPair, SocketOwner>();
  const sockets = await socketLinks(wanted);
  if (sockets.size === 0) return owners;
  const newestFirst = (await readdir("/proc"))
    .map(Number)
    .filter(Boolean)
    .sort((a, b) => b - a);
  for (const pid of new Set([lastPid, ...newestFirst])) {
    const own = (await openFiles(pid)).flatMap((link) => sockets.get(link) ?? []).filter((ports) => !owners.has(ports));
    const commandLine = own.length === 0 ? "" : await readFile(`/proc/${pid}/cmdline`, "utf8").catch(() => "");
    if (commandLine === "") continue;
    lastPid = pid;
    for (const ports of own) owners.set(ports, { pid, argv: commandLine.split("\0") });
    if (owners.size === sockets.size) break;
  }
  return owners;
}

/** The wanted sockets, by the target of their links in `/proc/PID/fd`. */
async function socketLinks(wanted: ReadonlySet<PortPair>): Promise<Map<string, PortPair>> {
  const sockets = new Map<string, PortPair>();
  const missing = new Set(wanted);
  for (const table of ["tcp", "tcp6"]) {
    if (missing.size === 0) break;
    const rows = await readFile(`/proc/net/${table}`, "latin1").catch(() => "");
    for (const [, local, remote, inode] of rows.matchAll(ROW))
      if (missing.delete(`${local} ${remote}`)) sockets.set(`socket:[${inode}]`, `${local} ${remote}`);
  }
  return sockets;
}

/** Ignores errors: processes and descriptors disappear during the scan, and other users' are unreadable. */
async function openFiles(pid: number): Promise<string[]> {
  const files = await readdir(`/proc/${pid}/fd`).catch(() => []);
  return await Promise.all(files.map((file) => readlink(`/proc/${pid}/fd/${file}`).catch(() => "")));
}
