/** Runs a real kube-apiserver on loopback, with its own etcd and a generated key and token. */
import { spawnSync } from "node:child_process";
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { request as https } from "node:https";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { ABOUT_KUBERNETES } from "../../../engine/systems/kubernetes/about.ts";
import {
  type ApiRequest,
  type ApiResponse,
  type Lease,
  NAMESPACE,
} from "../../../engine/systems/kubernetes/core/api.ts";
import { fetchWith, type Installed, type RealSystem } from "../real-system.ts";
import type { ServerProcess } from "../server-process.ts";

export const REAL_KUBERNETES: RealSystem = {
  name: "kubernetes",
  newest: ABOUT_KUBERNETES.releases[0],
  variable: "KUBE_APISERVER",
  usualPath: "kube-apiserver",
  pathIn: (folder) => join(folder, "bin", "kube-apiserver"),
  releaseAt: (path) => /v(\d+\.\d+\.\d+)/.exec(spawnSync(path, ["--version"], { encoding: "utf8" }).stdout ?? "")?.[1],
  fetch: (release, folder) =>
    fetchWith(
      ["micromamba", "conda"],
      ["create", "-y", "-p", folder, "--override-channels", "-c", "conda-forge", `kubernetes-server=${release}`],
    ),
};

const LEASES = `/apis/coordination.k8s.io/v1/namespaces/${NAMESPACE}/leases`;

export interface HttpAnswer {
  readonly code: number;
  readonly body: string;
}

export class RealApiServer {
  readonly #server: ServerProcess;
  readonly #token = randomUUID();

  constructor(server: ServerProcess) {
    this.#server = server;
  }

  get url(): string {
    return `https://127.0.0.1:${this.#server.port}`;
  }

  start({ path }: Installed, etcdUrl: string): Promise<void> {
    const { folder, port } = this.#server;
    const [key, tokens] = [join(folder, "accounts.key"), join(folder, "tokens.csv")];
    writeFileSync(
      key,
      generateKeyPairSync("rsa", { modulusLength: 2_048 }).privateKey.export({ type: "pkcs1", format: "pem" }),
    );
    writeFileSync(tokens, `${this.#token},recorder,1,system:masters\n`);
    const flags = {
      "etcd-servers": etcdUrl,
      "bind-address": "127.0.0.1",
      "advertise-address": "127.0.0.1",
      "endpoint-reconciler-type": "none",
      "secure-port": port,
      "cert-dir": folder,
      "token-auth-file": tokens,
      "service-account-key-file": key,
      "service-account-signing-key-file": key,
      "service-account-issuer": this.url,
    };
    const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
    return this.#server.start(path, args, () =>
      this.#http("GET", `/api/v1/namespaces/${NAMESPACE}`).then(
        ({ code }) => code === 200,
        () => false,
      ),
    );
  }

  ask(request: ApiRequest): Promise<HttpAnswer> {
    const path = request.method === "POST" ? LEASES : `${LEASES}/${encodeURIComponent(request.name)}`;
    if (request.method === "GET") return this.#http("GET", path);
    return this.#http(
      request.method,
      path,
      "lease" in request ? request.lease : { preconditions: request.preconditions },
    );
  }

  async clear(): Promise<void> {
    await this.#http("DELETE", LEASES);
  }

  async #http(method: string, path: string, body?: object): Promise<HttpAnswer> {
    const sent = body === undefined ? "" : JSON.stringify(body);
    const headers = {
      authorization: `Bearer ${this.#token}`,
      "content-type": "application/json",
      "content-length": Buffer.byteLength(sent),
    };
    const ca = readFileSync(join(this.#server.folder, "apiserver.crt"));
    const [answer] = (await once(https(this.url + path, { method, headers, ca }).end(sent), "response")) as [
      IncomingMessage,
    ];
    return { code: answer.statusCode ?? 0, body: await text(answer) };
  }
}

export function responseOf({ code, body }: HttpAnswer): ApiResponse {
  const { kind, reason, message, ...lease } = JSON.parse(body) as Lease & Omit<ApiResponse, "code"> & { kind: string };
  if (kind === "Lease") return { code, lease: keepModelledFields(lease) };
  return { code, ...(reason !== undefined && { reason }), ...(message !== undefined && { message }) };
}

/** Drops the fields that the simulation does not model. */
export function keepModelledFields({ metadata, spec }: Lease): Lease {
  const kept = Object.entries(metadata).filter(([name]) => name !== "managedFields" && name !== "creationTimestamp");
  return { metadata: Object.fromEntries(kept), spec };
}
