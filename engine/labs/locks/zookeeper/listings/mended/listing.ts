/** ZooKeeper's lock, corrected. */
import { randomUUID } from "node:crypto";
import { on } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import ZooKeeper from "zookeeper";

// What the application brings.
declare const zk: ZooKeeper;
declare const lock: string;
declare const me: string;
declare const limit: AbortSignal; // ends the wait for the lock
declare const keepsDeadline: boolean;
declare const job: AsyncIterable<string>;
declare const resource: { write(item: string, token?: string | number): Promise<void> };
declare const giveUp: () => void; // clears up as the end of run does
declare const expired: () => void; // stops the work
declare const sessionTimeout: number; // in ms, as the server granted it

const ZK = ZooKeeper.constants;
let disconnected = false;
let deadline = Infinity;

export async function run() {
  //@ [show]
  const guid = randomUUID(); //@ begin
  const path = "/locks/" + guid + "-" + lock + "_lock_"; //@ !guid
  zk.on("connecting", () => (disconnected = true)); //@ !stop-on-disconnect
  zk.on("connect", () => (disconnected = false));
  zk.on("close", (_, why) => { //@ session-listen
    if (why === ZK.ZOO_EXPIRED_SESSION_STATE) expired(); //@ session-await
  });
  if (keepsDeadline) void keepDeadline(); //@ session-renewed
  await zk.create("/locks", "", ZK.ZOO_PERSISTENT).catch(allow(ZK.ZNODEEXISTS)); //@ root
  let mine: string | undefined;
  while (!mine) {
    mine = await zk.create(path, me, ZK.ZOO_EPHEMERAL_SEQUENTIAL) //@ create
      .catch(allow(ZK.ZCONNECTIONLOSS));
    if (mine) break;
    mine = await findByGuid(guid); // among the children //@ find !by-guid
  }
  for (;;) {
    const names = await zk.get_children("/locks", false); //@ children
    const queue = queueOf(names, byNumber);
    const place = queue.indexOf(mine);
    if (place < 0) return expired();
    if (place === 0) break;
    const changes = on(zk, "deleted", { signal: limit }); //@ listen !listen-first
    const found = await zk.get(queue[place - 1], true).catch(allow(ZK.ZNONODE)); //@ look
    if (found) await changes.next().catch(() => {}); //@ await
    if (limit.aborted) return giveUp(); // and delete mine //@ give-up !timeout-read
    await changes.return?.(); // and look again //@ unlisten !read-again
  }
  for await (const item of job) { // the lock is mine //@ work
    if (disconnected || performance.now() >= deadline) return giveUp(); //@ check
    await resource.write(item, numberOf(mine)); //@ write
  }
  await zk.delete_(mine, -1).catch(allow(ZK.ZCONNECTIONLOSS)); //@ delete
  zk.close(); //@ close
  // expired(): my node is gone; stop the work //@ expired
  //@ [hide]
}

/** The library does not report its pings, so this sends its own. An answer extends the session from its request. */
async function keepDeadline() {
  deadline = performance.now();
  for (;;) {
    const sent = performance.now();
    await zk.exists("/", false).then(() => (deadline = sent + sessionTimeout), () => {});
    await sleep(sessionTimeout / 3, null, { ref: false });
  }
}

/** Makes undefined of these errors, and throws all others. */
function allow(...codes: number[]) {
  return (error: Error) => {
    if (!codes.includes(Number.parseInt(error.message))) throw error; // it begins with the code
    return undefined;
  };
}

async function findByGuid(guid: string) {
  const names = await zk.get_children("/locks", false).catch(allow(ZK.ZNONODE));
  const child = names?.find((each) => each.startsWith(guid));
  return child && "/locks/" + child;
}

/** The paths of this lock's nodes, ordered by their digits. A guid and its dash are 37 characters. */
function queueOf(names: string[], order: (a: string, b: string) => number) {
  return names.filter((child) => child.startsWith(lock + "_lock_", 37))
    .sort((a, b) => order(digitsOf(a), digitsOf(b))).map((child) => "/locks/" + child);
}

/** Holds when the counter wraps round. */
const byNumber = (a: string, b: string) => (numberOf(a) - numberOf(b)) | 0;

const numberOf = (node: string) => Number(digitsOf(node));

const digitsOf = (node: string) => node.slice(node.lastIndexOf("_") + 1);
