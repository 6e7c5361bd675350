/** A query may wait for its connection, or behind another query. It is still reported at the line that made it. */
import { bound } from "../kernel.ts";

type Method = (...args: unknown[]) => unknown;

interface Client {
  readonly _queryQueue: readonly { submit: Method }[];
  query: Method;
}

export function keepOrigins(client: Client, pool: { connect: Method }): void {
  const { query } = client;
  client.query = function (this: Client, ...args) {
    const { length } = this._queryQueue;
    const result = query.apply(this, args);
    const queued = this._queryQueue[length];
    if (queued === undefined) return result;
    const { submit } = queued;
    const restore = bound(() => {});
    queued.submit = (connection) => {
      restore();
      return submit.call(queued, connection);
    };
    return result;
  };

  const { connect } = pool;
  pool.connect = function (callback) {
    return connect.call(this, typeof callback === "function" ? bound(callback as Method) : callback);
  };
}
