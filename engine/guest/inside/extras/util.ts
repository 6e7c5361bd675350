/** The parts of `node:util` that locks use. */
import { Buffer } from "buffer";
import util from "node:util";
import { unsupported } from "../kernel.ts";

type Callable = (this: unknown, ...args: unknown[]) => unknown;

class TextEncoder {
  readonly encoding = "utf-8";
  encode = (text: unknown = ""): Uint8Array => new Uint8Array(Buffer.from(String(text)));
  encodeInto = (): never => unsupported("TextEncoder's encodeInto");
}

class TextDecoder {
  readonly encoding = "utf-8";

  constructor(label = "utf-8", { fatal, ignoreBOM }: TextDecoderOptions = {}) {
    if (!/^utf-?8$/i.test(label) || fatal || ignoreBOM) unsupported("A TextDecoder with options or another encoding");
  }

  decode(input: ArrayBuffer | ArrayBufferView = new ArrayBuffer(0), { stream = false } = {}): string {
    if (stream) unsupported("Decoding a stream");
    const view = ArrayBuffer.isView(input) ? input : new Uint8Array(input);
    return Buffer.from(view.buffer, view.byteOffset, view.byteLength)
      .toString()
      .replace(/^\ufeff/, "");
  }
}

const custom = Symbol.for("nodejs.util.promisify.custom");
const promisify = (f: Callable): Callable =>
  Reflect.get(f, custom) ??
  function (this: unknown, ...args: unknown[]) {
    return new Promise((resolve, reject) => {
      f.call(this, ...args, (error: unknown, value: unknown) => (error ? reject(error) : resolve(value)));
    });
  };

Object.assign(globalThis, { TextEncoder, TextDecoder });
Object.assign(util, { TextEncoder, TextDecoder, promisify: Object.assign(promisify, { custom }) });
