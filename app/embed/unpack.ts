/**
 * The only script of the single file that a browser reads at once. All others lie in it packed, and are unpacked when they
 * are required: ten posters in an article do not read ten engines. The policy names each by its hash.
 */
import { inflate } from "../player/inflate.ts";

interface Module {
  exports: object;
}
type Chunk = HTMLScriptElement & { run?: (require: typeof load, module: Module, exports: object) => void };

const loaded = new Map<string, Module>();

function load(name: string): object {
  const module = loaded.get(name) ?? { exports: {} };
  if (loaded.has(name)) return module.exports;
  loaded.set(name, module);
  const script: Chunk = Object.assign(document.createElement("script"), { text: unpacked(name) });
  document.head.append(script);
  script.remove();
  if (script.run === undefined) throw new Error(`${name} did not run`);
  script.run(load, module, module.exports);
  return module.exports;
}

function unpacked(name: string): string {
  const block = document.getElementById(name);
  if (block === null) throw new Error(`the file has no ${name}`);
  block.remove();
  const letters = atob(block.textContent);
  const packed = new Uint8Array(letters.length);
  for (let i = 0; i < packed.length; i += 1) packed[i] = letters.charCodeAt(i);
  return new TextDecoder().decode(inflate(packed, Number(block.dataset["bytes"])).bytes);
}

load("./main.js");
