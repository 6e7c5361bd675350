/** The real `ioredis`, with hooks that attribute each command to a line and refuse what is not simulated. */
import { Cluster, Redis } from "ioredis";
import { unsupported } from "../kernel.ts";
import { simulatedArguments, skipDiscovery } from "./ioredis-options.ts";
import { rememberCaller, restoreCaller } from "./net.ts";

export * from "ioredis";
export default Redis;

const connect = Reflect.get(Redis.prototype, "connect");
const sendCommand = Reflect.get(Redis.prototype, "sendCommand");
const parseOptions = Reflect.get(Redis.prototype, "parseOptions");

Reflect.set(Redis.prototype, "parseOptions", function (this: Redis, ...given: unknown[]) {
  parseOptions.apply(this, simulatedArguments(given));
  skipDiscovery(this.options);
});

Redis.prototype.connect = function (callback) {
  if (this.options.sentinels) unsupported("Finding a replica through Redis Sentinel");
  if (this.options.Connector) unsupported("The ioredis option Connector");
  if (Reflect.get(this.options, "protocol") === 3) unsupported("RESP3");
  return connect.call(this, callback);
};

// A command passes through here again when it leaves the offline queue, or is resent.
Redis.prototype.sendCommand = function (command, stream) {
  rememberCaller(command);
  restoreCaller(command);
  return sendCommand.call(this, command, stream);
};

// The ready check waits while a server loads its data, which a simulated one never does. The socket cannot answer it
// with the rest of the handshake, because it looks like a program's own INFO.
Reflect.set(Redis.prototype, "_readyCheck", (done: (error: null, info: object) => void) => done(null, {}));

Cluster.prototype.connect = () => unsupported("Redis Cluster");
