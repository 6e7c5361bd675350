/** What Node has and the guest lacks. Using it ends the check, because a `TypeError` would count as the program's own. */
import { state, unsupported } from "../kernel.ts";
import { NODE_NAMES } from "./names.ts";

const gaps = new WeakSet<object>();

/** A program may import a gap or pass it on. A library that is loading sees none, and so chooses its own fallback. */
function gap(name: string): object | undefined {
  if (state.start.me === "") return undefined;
  const refuse = (): never => unsupported(name);
  const proxy = new Proxy(function () {}, {
    apply: refuse,
    construct: refuse,
    get: refuse,
    set: refuse,
    has: refuse,
    ownKeys: refuse,
  });
  gaps.add(proxy);
  return proxy;
}

/** The operand of each `typeof` in the user's code passes through this, so that a feature test finds no gap. */
export const unlessGap = (value: unknown): unknown => (gaps.has(value as object) ? undefined : value);

export const namesOf = (owner: string): string[] => NODE_NAMES[owner]?.split(/\s+/) ?? [];

/** One proxy in the prototype chain takes less memory than a property for each name. */
export function withGaps<T extends object>(owner: string, object: T): T {
  const get = (target: object, key: string | symbol, self: unknown): unknown =>
    typeof key === "string" && !(key in target) && namesOf(owner).includes(key)
      ? gap(`${owner}.${key}`)
      : Reflect.get(target, key, self);
  return Object.setPrototypeOf(object, new Proxy(Object.create(Object.getPrototypeOf(object)), { get }));
}

/** Behind a proxy, an undeclared variable would no longer throw, so each global has its own accessor. */
export function addGlobalGaps(): void {
  for (const name of namesOf("globalThis").filter((one) => !(one in globalThis)))
    Object.defineProperty(globalThis, name, {
      configurable: true,
      get: () => gap(name),
      set(value: unknown) {
        Object.defineProperty(globalThis, name, { value, writable: true });
      },
    });
}
