/** Pub/Sub: channel and pattern subscriptions, and keyspace notifications. */
import { lower } from "./bytes.ts";
import { globMatches } from "./glob.ts";
import type { NotifyClass } from "./keyspace.ts";
import type { RedisOptions } from "./options.ts";
import { array, bulk, bulks, int, type RedisReply } from "./reply.ts";
import { type RedisSession, subscriptions } from "./session.ts";

interface ChannelsHost {
  readonly options: RedisOptions;
  push(session: RedisSession, message: readonly string[]): void;
}

export class Channels {
  readonly #sessions: ReadonlyMap<unknown, RedisSession>;
  readonly #host: ChannelsHost;
  /** Messages to send after the current command's reply. */
  readonly #afterAnswer: (() => void)[] = [];

  constructor(sessions: ReadonlyMap<unknown, RedisSession>, host: ChannelsHost) {
    this.#sessions = sessions;
    this.#host = host;
  }

  /** The (P)SUBSCRIBE and (P)UNSUBSCRIBE commands. The first channel is the reply, and each further one is a push. */
  subscription(session: RedisSession, name: string, names: readonly string[]): RedisReply {
    const kind = name.startsWith("p") ? "patterns" : "channels";
    const isLeaving = name.includes("unsub");
    const all = isLeaving && names.length === 0 ? session[kind] : names;
    const rows = all.map((channel) => {
      const others = session[kind].filter((one) => one !== channel);
      session[kind] = isLeaving ? others : session[kind].includes(channel) ? session[kind] : [...others, channel];
      return { channel, count: subscriptions(session) };
    });
    const [first, ...rest] = rows;
    for (const { channel, count } of rest)
      this.#afterAnswer.push(() => this.#host.push(session, [name, channel, String(count)]));
    return array([bulk(name), bulk(first?.channel ?? null), int(first?.count ?? subscriptions(session))]);
  }

  onReplySent(): void {
    for (const action of this.#afterAnswer.splice(0)) action();
  }

  /** @returns the number of receivers */
  publish(channel: string, message: string): number {
    let receivers = 0;
    for (const session of this.#sessions.values())
      if (session.channels.includes(channel)) {
        this.#host.push(session, ["message", channel, message]);
        receivers += 1;
      }
    for (const session of this.#sessions.values())
      for (const pattern of session.patterns)
        if (globMatches(pattern, channel)) {
          this.#host.push(session, ["pmessage", pattern, channel, message]);
          receivers += 1;
        }
    return receivers;
  }

  /** Publishes a keyspace notification if `notify-keyspace-events` enables its class. */
  notify(kind: NotifyClass, event: string, key: string, db: number): void {
    const { events } = this.#host.options;
    if (events === "") return;
    const wanted = events.includes(kind) || (events.includes("A") && !"nmoc".includes(kind));
    if (!wanted) return;
    if (events.includes("K")) this.publish(`__keyspace@${db}__:${key}`, event);
    if (events.includes("E")) this.publish(`__keyevent@${db}__:${event}`, key);
  }

  /** Handles the PUBSUB command. */
  pubsubCommand(args: readonly string[]): RedisReply {
    const all = [...this.#sessions.values()];
    const channels = [...new Set(all.flatMap((session) => session.channels))];
    switch (lower(args[1] ?? "")) {
      case "channels":
        return bulks(channels.filter((channel) => args[2] === undefined || globMatches(args[2], channel)));
      case "numsub":
        return array(
          args
            .slice(2)
            .flatMap((channel) => [
              bulk(channel),
              int(all.filter((session) => session.channels.includes(channel)).length),
            ]),
        );
      default:
        return int(new Set(all.flatMap((session) => session.patterns)).size);
    }
  }
}
