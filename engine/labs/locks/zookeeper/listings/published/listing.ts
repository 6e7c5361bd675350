/** ZooKeeper's lock as an article has it, with its mistakes. */
import { once } from "node:events";
import ZooKeeper from "zookeeper";

// What the application brings.
declare const zk: ZooKeeper;
declare const lock: string;
declare const me: string;
declare const limit: AbortSignal; // ends the wait for the lock
declare const job: AsyncIterable<string>;
declare const resource: { write(item: string, token?: string | number): Promise<void> };
declare const expired: () => void; // stops the work

const ZK = ZooKeeper.constants;

export async function run() {
  //@ [show]
  const path = "/locks/" + lock + "_lock_"; //@ begin !no-guid
  await zk.create("/locks", "", ZK.ZOO_PERSISTENT).catch(allow(ZK.ZNODEEXISTS)); //@ root
  let mine: string | undefined;
  while (!mine) {
    mine = await zk.create(path, me, ZK.ZOO_EPHEMERAL_SEQUENTIAL) //@ create
      .catch(allow(ZK.ZCONNECTIONLOSS));
  }
  const names = await zk.get_children("/locks", false); //@ children
  const queue = queueOf(names, byNumber);
  const place = queue.indexOf(mine);
  if (place < 0) return expired();
  let latch = () => {};
  if (place > 0 && (await zk.w_pathExists(queue[place - 1], () => latch()))) { //@ look !gone-is-mine
    const event = new Promise<void>((open) => { latch = open; }); //@ listen !latch-too-late
    await Promise.race([event, once(limit, "abort")]); //@ await !timeout-counts-as-success
    latch = () => {}; // it is mine in any case //@ unlisten !any-event-is-mine
  }
  for await (const item of job) { // the lock is mine //@ work
    // nothing is checked before a write //@ check
    await resource.write(item, numberOf(mine)); //@ write
  }
  await zk.delete_(mine, -1); //@ delete
  zk.close(); //@ close
  // expired(): my node is gone; stop the work //@ expired
  //@ [hide]
}

/** Makes undefined of these errors, and throws all others. */
function allow(...codes: number[]) {
  return (error: Error) => {
    if (!codes.includes(Number.parseInt(error.message))) throw error; // it begins with the code
    return undefined;
  };
}

/** The paths of this lock's nodes, ordered by their digits. */
function queueOf(names: string[], order: (a: string, b: string) => number) {
  return names.filter((child) => child.startsWith(lock + "_lock_"))
    .sort((a, b) => order(digitsOf(a), digitsOf(b))).map((child) => "/locks/" + child);
}

/** Holds when the counter wraps round. */
const byNumber = (a: string, b: string) => (numberOf(a) - numberOf(b)) | 0;

const numberOf = (node: string) => Number(digitsOf(node));

const digitsOf = (node: string) => node.slice(node.lastIndexOf("_") + 1);
