import { once } from "node:events";
import { get, request } from "node:http";
import { connect, type Socket } from "node:net";
import { text as textOf } from "node:stream/consumers";
import { deflateSync, gzipSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { WebSocket } from "ws";
import type { Etcd } from "../../bin/etcd.mjs";
import { rngFor } from "../base/rng.ts";
import { bytesOf, TestGrpcClient } from "../../e2e/fixtures/gateway/client.ts";
import { PROBE_TOKEN } from "../systems/etcd/core/api/methods.ts";
import { nameOf } from "./client-identity.ts";
import { startEtcd } from "./cluster.ts";
import { ConnectionManager } from "./connection-manager.ts";
import { Ports } from "./ports.ts";
import { FLAG, frame, headerBlock, PREFACE, TYPE, uint32s } from "./wire/frames.ts";
import { frameMessage } from "./wire/grpc-messages.ts";
import { pathOf } from "./wire/grpc.ts";

const PUT = pathOf("KV/Put");
const MB = 1024 * 1024;
let etcd: Etcd;
let client: TestGrpcClient;
let at: string;

beforeAll(async () => {
  etcd = await startEtcd();
  at = etcd.endpoints[0] ?? "";
  client = new TestGrpcClient(at);
});
afterAll(async () => {
  client.session.destroy();
  expect((await etcd.stop()).violation).toBeNull();
});

const put = (value: string): string => bytesOf("KV/Put", { key: "k", value });
const packed = (bytes: Buffer): Buffer => frameMessage(bytes.toString("latin1")).fill(1, 0, 1);
const post = (path: string, body: string) => fetch(`http://${at}${path}`, { method: "POST", body });
const closed = (socket: Socket) => new Promise((resolve) => socket.resume().on("close", resolve));

function raw(...parts: readonly Buffer[]): Socket {
  const socket = connect(Number(at.split(":")[1]), "127.0.0.1").on("error", () => undefined);
  socket.write(Buffer.concat(parts));
  return socket;
}

function call(authority: string): Buffer {
  const block = headerBlock({ ":path": PUT, ":authority": authority, "content-type": "application/grpc" });
  return Buffer.concat([
    frame(TYPE.headers, 0, 1, block.subarray(0, 9)),
    frame(TYPE.continuation, FLAG.endHeaders, 1, block.subarray(9)),
    frame(TYPE.data, FLAG.endStream, 1, frameMessage(put("raw"))),
  ]);
}

async function readUntil(chunks: AsyncIterable<Uint8Array>, wanted: string): Promise<string> {
  let text = "";
  for await (const chunk of chunks) if ((text += Buffer.from(chunk).toString("latin1")).includes(wanted)) break;
  return text;
}

describe("gRPC", () => {
  it("gives each of many concurrent calls its own response", async () => {
    const answers = await Promise.all(Array.from({ length: 1_500 }, (_, i) => client.call("KV/Put", { key: `k${i}` })));
    expect(new Set(answers.map(({ header }) => header?.revision)).size).toBe(1_500);
  });

  it.each([
    ["gzip", gzipSync],
    ["deflate", deflateSync],
  ])("decompresses %s", async (encoding, pack) => {
    await client.send(PUT, packed(pack(Buffer.from(put(encoding), "latin1"))), { "grpc-encoding": encoding });
    expect((await client.call("KV/Range", { key: "k" })).kvs[0]?.value).toBe(encoding);
  });

  it("takes an :authority that is a list of URLs", async () => {
    expect(await readUntil(raw(PREFACE, call(`http://${at},http://${at}`)), "grpc-message")).toContain(
      "grpc-status\x010",
    );
  });

  it("continues a watch far beyond its flow-control window, after the client's last request", async () => {
    const watch = client.open(pathOf("Watch/Watch")).end(frameMessage("\n\x03\n\x01w"));
    await once(watch, "response");
    for (const end of ["a", "b", "c", "last"])
      await client.call("KV/Put", { key: "w", value: "x".repeat(100_000) + end });
    expect((await readUntil(watch, "xlast")).length).toBeGreaterThan(400_000);
  });

  it("answers a renewal before it ends the stream, at a follower too", async () => {
    const follower = new TestGrpcClient(etcd.endpoints[etcd.leader === "n1" ? 1 : 0] ?? "");
    const { id } = await follower.call("Lease/LeaseGrant", { ttl: 600 });
    expect((await follower.call("Lease/LeaseKeepAlive", { id })).ttl).toBe(600);
    follower.session.destroy();
  });

  it("lists the members with their real addresses, and reports SERVING", async () => {
    const { members } = await client.call("Cluster/MemberList", {});
    expect(members.flatMap(({ clientUrls }) => clientUrls).sort()).toEqual(etcd.env["ETCD_URLS"]?.split(",").sort());
    expect([...(await client.send("/grpc.health.v1.Health/Check", frameMessage(""))).body]).toEqual([8, 1]);
  });

  it.each([
    ["unknown method Nope for service etcdserverpb.KV", 12, "/etcdserverpb.KV/Nope", frameMessage("")],
    ["unknown service x.Y", 12, "/x.Y/constructor", frameMessage("")],
    ["cannot parse invalid wire-format data", 13, PUT, frameMessage("\xff")],
    ["cannot parse invalid wire-format data", 13, pathOf("Watch/Watch"), frameMessage("\n\x09")],
    ["unexpected EOF", 2, PUT, frameMessage("abc").subarray(0, 6)],
    ["etcdserver: request is too large", 3, PUT, frameMessage(put("x".repeat(1.6 * MB)))],
    ["larger than max (2621448 vs. 2097152)", 8, PUT, frameMessage(put("x".repeat(2.5 * MB)))],
    ["after decompression larger than max", 8, PUT, packed(gzipSync(Buffer.alloc(8 * MB)))],
    ["failed to decompress", 13, PUT, packed(Buffer.from("no gzip"))],
  ])("answers as etcd does: %s", async (message, code, path, bytes) => {
    const own = new TestGrpcClient(at);
    expect(await own.send(path, bytes, { "grpc-encoding": "gzip" })).toMatchObject({
      code,
      message: expect.stringContaining(message),
    });
    own.session.destroy();
  });
});

describe("a hostile connection", () => {
  const endless = Array.from({ length: 5 }, () => frame(TYPE.continuation, 0, 1, Buffer.alloc(16_000)));
  it.each([
    ["TLS", [Buffer.from([0x16, 3, 1, 0, 9])]],
    ["a wrong preface", [Buffer.from("PRI * HTTP/2.0\r\n\r\nXX\r\n\r\n")]],
    ["a frame too long", [PREFACE, Buffer.alloc(9, 0xff)]],
    ["data on no stream", [PREFACE, frame(TYPE.data, 0, 7)]],
    ["headers that are none", [PREFACE, frame(TYPE.headers, FLAG.endHeaders, 1, Buffer.alloc(9, 0xff))]],
    ["headers without end", [PREFACE, frame(TYPE.headers, 0, 1), ...endless]],
    ["a window too wide", [PREFACE, frame(TYPE.windowUpdate, 0, 0, uint32s(2 ** 31 - 1))]],
    ["a flood of pings", [PREFACE, ...Array.from({ length: 20_000 }, () => frame(TYPE.ping, 0, 0, Buffer.alloc(8)))]],
    ["broken HTTP/1", [Buffer.from("POST \0\r\n\r\n")]],
  ])("is closed without affecting others: %s", async (_, parts) => {
    await closed(raw(...parts));
    expect((await client.call("KV/Put", { key: "on" })).header?.revision).toBeGreaterThan(1);
  });

  it("does not affect other clients by sending damaged frames or nothing", async () => {
    const rng = rngFor(1, "frames");
    const silent = Array.from({ length: 100 }, () => raw());
    for (let i = 0; i < 60; i += 1) {
      const bytes = call(at);
      for (let n = 0; n < 3; n += 1) bytes[rng.below(bytes.length)] = rng.below(256);
      const socket = raw(PREFACE, bytes);
      await closed(socket.once("data", () => socket.end()));
    }
    expect((await client.call("KV/Put", { key: "on" })).header?.revision).toBeGreaterThan(1);
    for (const socket of silent) socket.destroy();
  });
});

describe("HTTP/1", () => {
  it("puts, and watches, in JSON", async () => {
    expect((await post("/v3/kv/put", '{"key":"ag==","value":"djE="}')).status).toBe(200);
    const { body } = await post("/v3/watch", '{"create_request":{"key":"ag==","start_revision":1}}');
    expect(await readUntil(body as unknown as AsyncIterable<Uint8Array>, "djE=")).toContain(
      '"events":[{"kv":{"key":"ag=="',
    );
  });

  it.each([
    [400, "/v3/kv/put", "{}"],
    [400, "/v3/kv/put", "{"],
    [400, "/v3/kv/txn", "[".repeat(100_000)],
    [429, "/v3/kv/put", " ".repeat(5 * MB)],
    [404, "/v3/nothing", ""],
    [405, "/health", ""],
  ])("refuses with %i at %s", async (status, path, body) => expect((await post(path, body)).status).toBe(status));

  it.each([{ origin: "https://elsewhere.example" }, { host: "elsewhere.example" }, { "sec-fetch-site": "cross-site" }])(
    "refuses a request from a web page: %o",
    async (headers) => {
      const [response] = await once(get(`http://${at}/version`, { headers, agent: false }), "response");
      expect(response.resume().statusCode).toBe(403);
    },
  );

  it("serves allowed hosts, and explains --allow-host to others", async () => {
    const ports = await Ports.listen([0], undefined, ["Host.Docker.Internal"]);
    // `/version` needs only a member that answers pings.
    const board = new ConnectionManager((inputs) =>
      board.receive(
        inputs.flatMap(({ input }) => ("connection" in input ? { is: "pong", connection: input.connection } : [])),
      ),
    );
    ports.manager = board;
    const ask = async (headers: Record<string, string>): Promise<string> => {
      const [response] = await once(get(`http://${ports.endpoints[0]}/version`, { headers, agent: false }), "response");
      return `${response.statusCode} ${await textOf(response)}`;
    };
    try {
      expect(await ask({ host: "host.docker.internal:2379" })).toMatch(/^200 /);
      expect(await ask({ host: "localhost:2379" })).toMatch(/^200 /);
      expect(await ask({ host: "x.host.docker.internal:2379" })).toMatch(
        /^403 .*DNS rebinding.*--allow-host x\.host\.docker\.internal\n$/,
      );
      expect(await ask({ host: "host.docker.internal", origin: "https://elsewhere.example" })).toMatch(/^403 .*Origin/);
    } finally {
      ports.close();
    }
  });

  it("refuses a WebSocket from a web page, with the reason", async () => {
    const socket = new WebSocket(`ws://${at}/v3/watch`, { origin: "https://elsewhere.example" });
    const [, response] = await once(socket, "unexpected-response");
    expect(`${response.statusCode} ${await textOf(response)}`).toMatch(/^403 .*Origin/);
  });

  it("watches over a WebSocket, and closes one whose message is too large", async () => {
    const socket = new WebSocket(`ws://${at}/v3/watch`).on("error", () => undefined);
    await once(socket, "open");
    socket.send('{"create_request":{"key":"d3M="}}');
    expect(String((await once(socket, "message"))[0])).toContain('"created":true');
    const [[event]] = await Promise.all([once(socket, "message"), client.call("KV/Put", { key: "ws" })]);
    expect(String(event)).toContain('"key":"d3M="');
    socket.send(" ".repeat(5 * MB));
    await new Promise((resolve) => socket.on("close", resolve));
  });

  it("serves a request that offers an upgrade to h2c as HTTP/1, as Java's HttpClient needs", async () => {
    const headers = { connection: "Upgrade, HTTP2-Settings", upgrade: "h2c", "http2-settings": "" };
    const sent = request(`http://${at}/v3/kv/put`, { method: "POST", headers, agent: false }).end('{"key":"aA=="}');
    const [response] = await once(sent, "response");
    expect(`${response.statusCode} ${await textOf(response)}`).toMatch(/^200 \{"header"/);
  });

  it("does not accept the probes' internal token from a client", async () => {
    const own = await startEtcd({ members: 1 });
    const root = new TestGrpcClient(own.endpoints[0] ?? "");
    await root.call("Auth/UserAdd", { name: "root", password: "x" });
    await root.call("Auth/UserGrantRole", { user: "root", role: "root" });
    await root.call("Auth/AuthEnable", {});
    for (const headers of [{ token: PROBE_TOKEN }, { authorization: `Bearer ${PROBE_TOKEN}` }])
      expect((await root.send(PUT, frameMessage(put("v")), headers)).message).toBe("etcdserver: invalid auth token");
    root.session.destroy();
    await own.stop();
  });

  it("is healthy only without an alarm", async () => {
    const health = async (): Promise<unknown> => await (await fetch(`http://${at}/health`)).json();
    await client.call("Maintenance/Alarm", { action: "ACTIVATE", alarm: "NOSPACE" });
    expect(await health()).toEqual({ health: "false", reason: "ALARM NOSPACE" });
    await client.call("Maintenance/Alarm", { action: "DEACTIVATE", alarm: "NOSPACE" });
    expect(await health()).toEqual({ health: "true", reason: "" });
  });
});

describe("the library", () => {
  it("closes the connections of a crashed member, and times out on an impossible fault", async () => {
    const own = await startEtcd({ members: 1, release: "3.4.23" });
    const one = new TestGrpcClient(own.endpoints[0] ?? "");
    expect((await one.call("Maintenance/Status", {})).version).toBe("3.4.23");
    const gone = new Promise((resolve) => one.session.on("close", resolve));
    expect((await own.inject("crash the leader")).targets).toEqual(["n1"]);
    await gone;
    await expect(own.inject("crash the leader", 0)).rejects.toThrow("could not be injected");
    await own.stop();
    await expect(own.until("n1 runs")).rejects.toThrow("stopped");
  });

  it("reports an invalid option and a port in use", async () => {
    await expect(startEtcd({ seed: -1 })).rejects.toThrow("The seed must be a non-negative integer.");
    await expect(startEtcd({ members: 2, ports: [0] })).rejects.toThrow("2 ports");
    await expect(startEtcd({ ports: [0, Number(at.split(":")[1])] })).rejects.toThrow("is in use");
  });
});

it.each([
  ["/opt/billing --password x", "billing"],
  ["java -Xmx1g -cp a.jar:b.jar com.shop.Billing x", "Billing"],
  ["java -jar /srv/billing.jar", "billing"],
  ["node --import tsx src/billing.ts", "billing"],
  ["python3 -c login('secret')", "python3"],
])("%s is named %s", (line, name) => expect(nameOf(line.split(" "))).toBe(name));
