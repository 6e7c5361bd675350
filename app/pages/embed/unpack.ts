/**
 * The single-file build's loader, and the only script that runs at once. The other chunks are stored compressed and
 * unpacked on demand, so ten posters in an article do not parse ten engines. The Content-Security-Policy lists each
 * chunk's hash.
 */
import { inflate } from "../../shared/link/inflate.ts";

interface Module {
  exports: object;
}
type Chunk = HTMLScriptElement & { run?: (require: typeof load, module: Module, exports: object) => void };

const loaded = new Map<string, Module>();

function load(name: string): object {
  const module = loaded.get(name) ?? { exports: {} };
  if (loaded.has(name)) return module.exports;
  loaded.set(name, module);
  const script: Chunk = Object.assign(document.createElement("script"), { text: unpackChunk(name) });
  document.head.append(script);
  script.remove();
  if (script.run === undefined) throw new Error(`${name} did not run`);
  script.run(load, module, module.exports);
  return module.exports;
}

function unpackChunk(name: string): string {
  const block = document.getElementById(name);
  if (block === null) throw new Error(`the file has no ${name}`);
  block.remove();
  const packed = bytesOf(block.textContent);
  return new TextDecoder().decode(inflate(packed, Number(block.dataset["bytes"])).bytes);
}

function bytesOf(base64: string): Uint8Array {
  const { fromBase64 } = Uint8Array as { fromBase64?: (text: string) => Uint8Array };
  if (fromBase64 !== undefined) return fromBase64(base64);
  const letters = atob(base64);
  return new Uint8Array(letters.length).map((_, i) => letters.charCodeAt(i));
}

load("./main.js");
