/**
 * The `redis` conformance suite: replays JSON-lines traces of a real server on the simulated servers.
 *
 * Each differing reply is reported with its line number, and the replay continues.
 */
import { MS } from "../../../engine/base/units.ts";
import { NEWEST } from "../../../engine/systems/redis/core/releases.ts";
import type { Suite } from "../suite.ts";
import { TraceTestbed } from "./trace-testbed.ts";
import { linesOf, releasesIn } from "../trace-lines.ts";
import { ClientIds, matches, readable, readablePush, type RedisLine, toBytes } from "./trace.ts";

/** An expected message may not arrive until a key expires. */
const PUSH_WITHIN = 600_000 * MS;

export const redisSuite: Suite = {
  isCase: (path) => path.endsWith(".jsonl"),
  run: (_, text) => {
    const lines = linesOf(text) as RedisLine[];
    const differences = releasesIn(lines[0], NEWEST).flatMap((release) => replay(lines, release));
    return Promise.resolve(differences.length === 0 ? null : differences.join("\n"));
  },
};

/** @returns the differences */
function replay(lines: readonly RedisLine[], release: string): readonly string[] {
  const ids = new ClientIds();
  const first = lines[0]?.op === "case" ? lines[0] : null;
  const nodes = [...new Set(lines.flatMap((line) => (line.op === "node" ? [line.node] : [])))];
  const testbed = new TraceTestbed(first?.conf ?? [], nodes, release);
  const differences: string[] = [];
  for (const line of lines) {
    const difference = replayLine(testbed, ids, line);
    if (difference !== null) differences.push(`line ${line.i}: ${difference} (as ${release})`);
  }
  return differences;
}

function replayLine(testbed: TraceTestbed, ids: ClientIds, line: RedisLine): string | null {
  switch (line.op) {
    case "case":
    case "note":
      return null;
    case "open":
      testbed.open(line.conn, line.node ?? "main");
      return null;
    case "cmd": {
      const reply = testbed.command(line.conn, ids.expand(line.args).map(toBytes));
      ids.noteReply(line.conn, line.args, reply);
      const got = reply === null ? null : readable(reply);
      if (got !== null && matches(line.reply, got)) return null;
      return `${line.conn}> ${line.args.join(" ")}\n  expected ${JSON.stringify(line.reply)}\n  got      ${got === null ? "a closed connection" : JSON.stringify(got)}`;
    }
    case "send":
      testbed.send(line.conn, line.args.map(toBytes));
      return null;
    case "replies": {
      const got = testbed.takeReplies(line.conn).map(readable);
      if (matches({ type: "array", items: line.replies }, { type: "array", items: got })) return null;
      return `${line.conn} has received\n  expected ${JSON.stringify(line.replies)}\n  got      ${JSON.stringify(got)}`;
    }
    case "sleep":
      testbed.sleep(line.ms);
      return null;
    case "push": {
      const push = testbed.nextPush(line.conn, PUSH_WITHIN);
      const got = push === null ? null : readablePush(push);
      if (JSON.stringify(got) === JSON.stringify(line.message)) return null;
      return `${line.conn} is sent\n  expected ${JSON.stringify(line.message)}\n  got      ${JSON.stringify(got)}`;
    }
    case "nopush": {
      const got = testbed.nextPush(line.conn, 0);
      return got === null ? null : `${line.conn} is sent ${JSON.stringify(got)}, and nothing was expected`;
    }
    case "close":
      testbed.close(line.conn);
      return null;
    case "node":
      testbed.node(line.node, line.replicaof);
      return null;
    case "sentinel":
      testbed.sentinel(line.downAfterMs);
      return null;
    case "settle":
      return testbed.awaitSettled() ? null : `the servers do not all follow the sentinel's ${testbed.primary()}`;
    case "primary": {
      const got = testbed.primary();
      return got === line.node ? null : `the sentinel names\n  expected ${line.node}\n  got      ${got}`;
    }
    case "cut":
      testbed.cut(line.node);
      return null;
    case "kill":
      testbed.kill(line.node);
      return null;
    case "restart":
      testbed.restart(line.node);
      return null;
  }
}
