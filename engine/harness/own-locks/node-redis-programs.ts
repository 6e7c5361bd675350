/** The programs that compare node-redis in a guest with node-redis in Node. */

export const PRELUDE = `const address = { RESP: 2, url: "redis://127.0.0.1:" + PORT };
const open = (options) => (clients.push(Redis.createClient({ ...address, ...options }).on("error", () => {})), clients.at(-1));
const ready = (options) => open({ socket: { reconnectStrategy: 20 }, ...options }).connect();
const close = (client) => client.destroy();`;

export const PROGRAMS = {
  replies: `const r = await ready();
    for (const call of [() => r.set("k", 1), () => r.incr("k"), () => r.mGet(["k", "none"]), () => r.hSet("h", { a: 1, b: "é" }),
      () => r.hGetAll("h"), () => r.incr("h"), () => r.set("k"), () => r.sendCommand(["GET", "k"]), () => r.setNX("k", "v"),
      () => r.pExpire("k", 5000), () => r.zAdd("z", { score: 1.5, value: "m" }), () => r.zScore("z", "m"),
      () => r.set("b", Buffer.from("ü")), () => r.get("b"), () => r.quit(), () => r.get("b")]) await show(call());`,
  "the options of versions 4 and 5": `const r = await ready();
    for (const options of [[{ NX: true, PX: 50000 }], [{ condition: "NX", expiration: { type: "EX", value: 50 } }], ["NX", "EX", 50]]) {
      await show(r.set("k", "a", ...options)); await show(r.set("k", "b", ...options)); await show((await r.ttl("k")) > 0); await r.del("k");
    }`,
  scripts: `const mine = Redis.defineScript({ NUMBER_OF_KEYS: 1, SCRIPT: "return redis.call('incr', KEYS[1])", parseCommand: (parser, key) => parser.pushKey(key) });
    const r = await ready({ scripts: { mine } }); await show(r.mine("n")); await show(r.mine("n"));
    await show(r.eval("return {KEYS[1], ARGV[1], 3, false}", { keys: ["k"], arguments: ["a"] })); await show(r.evalSha("0".repeat(40)));`,
  transactions: `const r = await ready(); const other = await ready();
    await show(r.multi().set("k", "v").get("k").exec()); await show(r.multi().incr("k").exec()); await show(r.multi().get("k").execAsPipeline());
    await r.watch("k"); await other.set("k", "w"); await show(r.multi().del("k").exec());
    await r.watch("k"); fault("cut"); await event(r, "ready"); await show(r.multi().del("k").exec());`,
  "a lost request is not sent again": `const r = await ready(); fault("lose-request"); await show(r.incr("faulty")); await show(r.get("faulty"));`,
  "a lost reply rejects a command that ran": `const r = await ready(); fault("lose-reply"); await show(r.incr("faulty")); await show(r.get("faulty"));`,
  "commands wait in order while the server is down": `const r = await ready(); fault("down"); await event(r, "reconnecting");
    const all = Promise.all([r.incr("k"), r.incrBy("k", 10), r.get("k")]); await event(r, "reconnecting"); fault("up"); await show(all);`,
  "the events of a reconnection": `const r = open(); const seen = [];
    for (const name of ["connect", "ready", "error", "reconnecting", "end"]) r.on(name, (error) => seen.push(error?.code ?? name));
    await r.connect(); fault("down"); await event(r, "reconnecting"); await event(r, "error");
    fault("up"); await event(r, "ready"); await r.close(); await show(seen);`,
  "no offline queue": `const r = await ready({ disableOfflineQueue: true }); fault("down"); await event(r, "reconnecting"); await show(r.get("k"));`,
  "no retries": `const r = await ready({ socket: { reconnectStrategy: false } }); fault("lose-request"); await show(r.get("faulty")); await show(r.isOpen);`,
  "a timeout in the queue": `const r = await ready({ commandOptions: { timeout: 200 } }); fault("down"); await event(r, "reconnecting");
    await show(r.incr("k").catch((error) => error instanceof Redis.TimeoutError)); fault("up"); await event(r, "ready"); await show(r.get("k"));`,
  "a silent socket": `const r = await ready({ socket: { socketTimeout: 500 } }); fault("ignore"); await show(r.get("faulty"));`,
  "the database is selected again": `const r = await ready({ database: 2, name: "mine" }); await r.set("k", 1); fault("cut"); await event(r, "ready");
    await show(r.get("k")); await show((await ready()).get("k"));`,
  "subscriptions are restored": `const r = await ready(); const other = await r.duplicate().on("error", () => {}).connect(); clients.push(other);
    await r.subscribe(["a", "b"], (...args) => r.emit("heard", args)); fault("cut"); await Promise.all([event(r, "ready"), event(other, "ready")]);
    const message = event(r, "heard"); await other.publish("b", "hello"); await show(message); await r.unsubscribe(); await show(r.get("k"));`,
  "a pool": `const pool = Redis.createClientPool(address).on("error", () => {}); clients.push(pool); await pool.connect();
    await show(pool.incr("k")); await show(pool.execute((r) => r.get("k")));`,
};
