/** The programs that compare `ioredis` in a guest with `ioredis` in Node. */

export const PRELUDE = `const open = (options) => (clients.push(new Redis({ host: "127.0.0.1", port: PORT, ...options }).on("error", () => {})), clients.at(-1));
const ready = async (options) => { const redis = open(options); await event(redis, "ready"); return redis; };
const close = (client) => client.disconnect();`;

export const PROGRAMS = {
  replies: `const r = open();
    for (const call of [() => r.set("k", 1, "PX", 5000, "NX"), () => r.set("k", 2, "NX"), () => r.get("k"), () => r.incr("k"),
      () => r.mget(["k", "none"]), () => r.hset("h", { a: 1, b: "é" }), () => r.hgetall("h"), () => r.hgetall("none"),
      () => r.incr("h"), () => r.set("k"), () => r.set("n", null), () => r.get("n"), () => r.call("GET", "k"),
      () => r.zadd("z", 1.5, "m"), () => r.zscore("z", "m"), () => r.set("b", Buffer.from("ü")),
      () => r.get("b"), () => new Promise((resolve) => r.get("k", (...args) => resolve(args)))]) await show(call());`,
  scripts: `const r = open({ keyPrefix: "p:" });
    await show(r.eval("return {KEYS[1], ARGV[1], 3, false}", 1, "k", "a"));
    await show(r.evalsha("0".repeat(40), 0));
    r.defineCommand("mine", { numberOfKeys: 1, lua: "return redis.call('incr', KEYS[1])" });
    await show(r.mine("n")); await show(r.mine("n")); await r.script("FLUSH"); await show(r.mine("n"));
    await r.mset("a", "x", "b", "y"); await show((await r.keys("*")).sort());`,
  "pipelines and transactions": `const [r, other] = [open(), open()];
    await show(r.pipeline().set("k", "v").incr("k").get("k").exec());
    await show(r.multi().hset("h", "a", 1).incr("k").hgetall("h").exec());
    await show(r.multi([["set", "k"], ["get", "k"]]).exec());
    await r.watch("k"); await other.set("k", "w"); await show(r.multi().del("k").exec());
    await show(r.multi({ pipeline: false })); await show(r.get("k")); await show(r.exec());`,
  "a lost request is sent again": `const r = await ready(); fault("lose-request"); await show(r.incr("faulty"));`,
  "a lost reply makes a command run twice": `const r = await ready(); fault("lose-reply");
    await show(r.incr("faulty")); fault("lose-reply"); await show(r.set("faulty2", 1, "NX"));`,
  "without resending, it never settles": `const r = await ready({ autoResendUnfulfilledCommands: false }); fault("lose-reply");
    let isSettled = false; r.incr("faulty").finally(() => (isSettled = true)).catch(() => {});
    await event(r, "ready"); await show(r.get("faulty")); await show(isSettled);`,
  "a transaction is sent again": `const r = await ready(); fault("lose-request");
    await show(r.multi().incr("faulty").incr("faulty").exec());`,
  "commands wait in order while the server is down": `const r = await ready(); fault("down"); await event(r, "reconnecting");
    const all = Promise.all([r.incr("k"), r.incrby("k", 10), r.get("k")]); await event(r, "reconnecting"); fault("up"); await show(all);`,
  "the events of a reconnection": `const r = open(), seen = [];
    for (const name of ["connect", "ready", "close", "reconnecting", "end"]) r.on(name, (ms) => seen.push(name === "reconnecting" ? ms : name));
    await event(r, "ready"); fault("down"); for (const _ of [1, 2, 3]) await event(r, "reconnecting");
    fault("up"); await event(r, "ready"); await show(r.quit()); await event(r, "end"); await show(seen); await show(r.get("k"));`,
  "too many retries": `const r = await ready({ maxRetriesPerRequest: 2, retryStrategy: (times) => (console.log("try " + times), 5) });
    fault("down"); await show(r.get("k")); await show(r.get("k")); r.disconnect();`,
  "no offline queue": `const r = open({ enableOfflineQueue: false }); await show(r.get("k")); await event(r, "ready"); await show(r.get("k"));`,
  "no retries": `const r = await ready({ retryStrategy: () => null }); fault("lose-request"); await show(r.get("faulty")); await show(r.status);`,
  "a timeout": `const r = await ready({ commandTimeout: 200 }); fault("ignore"); await show(r.get("faulty"));`,
  "a command that timed out in the queue still runs": `const r = await ready({ commandTimeout: 200 }); fault("down"); await event(r, "reconnecting");
    await show(r.incr("k")); fault("up"); await event(r, "ready"); await show(r.get("k"));`,
  "a lazy connection": `const r = open({ lazyConnect: true }); await show(r.status); await show(r.connect()); await show(r.status);
    await show(r.connect()); r.disconnect(); await event(r, "end"); await show(r.get("k"));`,
  "the database is selected again": `const r = await ready({ db: 2 }); await r.set("k", 1); fault("cut"); await event(r, "ready");
    await show(r.get("k")); await r.select(3); await r.set("j", 2); fault("cut"); await event(r, "ready"); await show(r.get("j"));`,
  "subscriptions are restored": `const [r, other] = [await ready(), await ready()]; await show(r.subscribe("a", "b"));
    fault("cut"); await event(r, "ready");
    const message = new Promise((resolve) => r.on("message", (...args) => resolve(args)));
    while ((await other.publish("b", "hello")) === 0) await sleep(5);
    await show(message); await show(r.get("k"));`,
  unsubscribing: `const r = await ready(); await show(r.subscribe("a", "b", "c", "d")); await show(r.unsubscribe("a", "b"));
    await show(r.unsubscribe()); await show(r.get("k"));`,
  "options in a URL": `const r = new Redis("redis://127.0.0.1:" + PORT + "/2?keyPrefix=p%3A&connectionName=mine"); clients.push(r);
    await r.set("k", 1); await show(open({ db: 2 }).keys("*"));`,
  "the details of an error": `const r = open(); await show(r.sendCommand(new Redis.Command("set", ["k", "v"])));
    await show(r.incr("k").catch((error) => [error instanceof Redis.ReplyError, error.command]));
    await show(r.multi([["set", "k"]]).exec().catch((error) => error.previousErrors));`,
  "a script is sent whole on each connection": `const r = await ready(); r.defineCommand("mine", { numberOfKeys: 0, lua: "return {err = 'no'}" });
    const sent = () => show(r.mine().catch((error) => error.command.name));
    await sent(); await sent(); fault("cut"); await event(r, "ready"); await sent();`,
  "reconnecting on an error": `let errors = 0; const r = await ready({ reconnectOnError: () => (++errors === 1 ? 2 : false) });
    await r.set("k", "text"); await show(r.incr("k")); await show(errors);`,
};
