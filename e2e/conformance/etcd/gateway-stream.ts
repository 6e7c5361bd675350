/** A streaming call through etcd's JSON gateway. Each response is one line of JSON. */
import { type ClientRequest, request } from "node:http";
import type { Json } from "../../../engine/node/json/codec.ts";

export class GatewayStream {
  readonly path: string;
  readonly got: { readonly [key: string]: Json | undefined }[] = [];
  ended = false;
  receivedAt = Date.now();
  readonly #request: ClientRequest;
  #text = "";

  constructor(url: string, path: string, body: string) {
    this.path = path;
    const end = (): void => void (this.ended = true);
    const headers = { "content-type": "application/json" };
    this.#request = request(url, { method: "POST", headers }, (response) => {
      response.setEncoding("utf8").on("data", (text: string) => this.#read(text));
      response.on("end", end).on("error", end);
    });
    this.#request.on("error", end);
    this.#request.end(body);
  }

  close(): void {
    this.#request.destroy();
  }

  #read(text: string): void {
    this.receivedAt = Date.now();
    const lines = (this.#text + text).split("\n");
    this.#text = lines.pop() ?? "";
    for (const line of lines) if (line.trim() !== "") this.got.push(JSON.parse(line) as (typeof this.got)[number]);
  }
}
