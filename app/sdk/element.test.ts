import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { define, type StoryElement } from "./element.ts";

/** The parts of an element that the SDK uses. */
class FakeElement extends EventTarget {
  readonly style = {};
  readonly isConnected = true;
  readonly contentWindow = { postMessage: () => {} };
  children: FakeElement[] = [];
  attributes: Record<string, string> = {};
  clientWidth = 800;
  src = "";
  shadowRoot?: FakeElement;
  attachShadow = () => (this.shadowRoot = new FakeElement());
  getAttribute = (name: string) => this.attributes[name] ?? null;
  append = (...children: FakeElement[]) => this.children.push(...children);
  replaceChildren = (...children: FakeElement[]) => (this.children = children);
  replaceWith = () => {};
  load = () => this.dispatchEvent(new Event("load"));
  querySelector = () => null;
  closest = () => ({ lang });
  getContext = () => ({ fillRect: () => {}, getImageData: () => ({ data: [0, 0, 0] }) });
}

/** The host's end of the channel to its frame. */
class FakePort {
  readonly sent: object[] = [];
  onmessage?: (event: { data: object }) => void;
  postMessage = (request: object) => this.sent.push(request);
}

type Story = FakeElement & Pick<StoryElement, "ready" | "run"> & { connectedCallback(): void };

let StoryClass: new () => Story;
let port: FakePort;
let lang: string;
let hasPlayer: boolean;

/** An arrow function cannot be called with `new`. */
const classOf = (create: () => object) =>
  function construct() {
    return create();
  };

beforeEach(() => {
  lang = "en";
  hasPlayer = true;
  vi.useFakeTimers({ toFake: ["setTimeout"] });
  const observer = classOf(() => ({ observe: () => {} }));
  const globals = {
    HTMLElement: FakeElement,
    MutationObserver: observer,
    ResizeObserver: observer,
    CSSStyleSheet: classOf(() => ({ replaceSync: () => {} })),
    MessageChannel: classOf(() => ({ port1: (port = new FakePort()) })),
    Image: class {
      set onload(loaded: () => void) {
        if (hasPlayer) loaded();
      }
      set onerror(failed: () => void) {
        if (!hasPlayer) failed();
      }
    },
    customElements: { get: () => undefined, define: (_: string, given: typeof StoryClass) => (StoryClass = given) },
    document: { baseURI: "https://a.example/", createElement: () => new FakeElement() },
    getComputedStyle: () => ({}),
    addEventListener: () => {},
    fetch: () => Promise.reject(new TypeError("no CORS headers")),
  };
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value);
  define();
});

afterEach(() => void vi.clearAllTimers().useRealTimers().unstubAllGlobals());

async function embed(attributes: Record<string, string>, clientWidth = 800): Promise<Story> {
  const story = Object.assign(new StoryClass(), { attributes, clientWidth });
  story.connectedCallback();
  await vi.advanceTimersByTimeAsync(0);
  return story;
}

const posterOf = (story: Story) => story.shadowRoot?.children[0]?.children[0]?.src;
const frameOf = (story: Story) => story.children[0]?.src;

describe("the element", () => {
  it.each([
    [{}, 576, "en.light"],
    [{}, 575, "en.light.narrow"],
    [{ stack: "0", theme: "dark" }, 800, "en.dark"],
    [{ stack: "false", start: "poster" }, 800, "en.light"],
  ])("shows a story with %o at %i px as the poster %s, without a frame", async (attributes, width, look) => {
    const story = await embed({ story: "lease", site: "/x", ...attributes }, width);
    expect([posterOf(story), frameOf(story)]).toEqual([
      `https://a.example/x/story/lease/poster.${look}.svg`,
      undefined,
    ]);
  });

  it.each([
    [{ story: "lease", stack: "" }, "story=lease&stack="],
    [{ story: "lease", stack: "1" }, "story=lease&stack=1"],
    [{ story: "lease", at: "2" }, "story=lease&at=2"],
    [{ story: "lease", start: "now" }, "story=lease&start=now"],
    [{ story: "lease", control: "pause" }, "story=lease&control=pause"],
    [{ sandbox: "etcd", terminal: "", services: "0" }, "sandbox=etcd&terminal=&services=0"],
    [{ seed: "1", members: "", class: "wide" }, "seed=1"],
  ])("creates its frame at once for %o, and passes on %s", async (attributes, parameters) => {
    const story = await embed(attributes);
    expect(frameOf(story)).toBe(`https://a.example/player.html#anew&lang=en&theme=light&${parameters}`);
  });

  it.each([undefined, { terminal: undefined }, { terminal: 2 }])("sends a run request for %o", async (where) => {
    const story = await embed({ sandbox: "etcd" });
    port.onmessage?.({ data: { type: "ready" } });
    void story.run("get k", where);
    await vi.advanceTimersByTimeAsync(0);
    const terminal = where?.terminal && { terminal: where.terminal };
    expect(port.sent.at(-1)).toStrictEqual({ id: expect.any(Number), type: "run", text: "get k", ...terminal });
  });

  it.each([
    ["", false, "its script was inlined"],
    ["data:text/javascript;base64,", false, "its script was inlined"],
    ["", true, "allow img-src and frame-src"],
    ["https://b.example/lockstep.js", false, "files are missing from https://b.example/."],
  ])("explains a silent frame whose script is at “%s” (player found: %s)", async (src, isFound, cause) => {
    hasPlayer = isFound;
    Object.assign(document, { currentScript: { src } });
    vi.resetModules();
    await import("./element.ts");
    const story = await embed({ sandbox: "raft" });
    story.children[0]?.load();
    await vi.runAllTimersAsync();
    await expect(story.ready).rejects.toThrow(cause);
  });

  it.each([
    ["no such page", true, 404, "", "files are missing"],
    ["its home page", false, 200, "<lockstep-story>", "files are missing"],
    ["the player", true, 200, '<script id="chunks">', "X-Frame-Options"],
    ["embed.html, its only page", false, 200, '<script id="chunks">', "X-Frame-Options"],
  ])("explains a silent frame whose server has %s", async (_, isFound, status, body, cause) => {
    hasPlayer = isFound;
    vi.stubGlobal("fetch", async () => ({ ok: status === 200, text: async () => body }));
    const story = await embed({ site: "/x/" });
    story.children[0]?.load();
    await vi.advanceTimersByTimeAsync(10_000);
    await expect(story.ready).rejects.toThrow(cause);
  });

  it("gives up on a slow frame after 60 s, and still takes it when it answers", async () => {
    const story = await embed({ site: "/x/" });
    await vi.advanceTimersByTimeAsync(60_000);
    await expect(story.ready).rejects.toThrow("still loading after 60 s");
    port.onmessage?.({ data: { type: "ready" } });
    await vi.advanceTimersByTimeAsync(0);
    await expect(story.ready).resolves.toMatchObject({ frame: story.children[0] });
  });

  it.each([
    ["en", "did not load"],
    ["zh-CN", "未能加载"],
  ])("names the policy that a silent frame needs, in %s", async (given, summary) => {
    lang = given;
    const story = await embed({ site: "https://b.example/x/" });
    story.children[0]?.load();
    await vi.runAllTimersAsync();
    await expect(story.ready).rejects.toThrow(summary);
    await expect(story.ready).rejects.toThrow("script-src https://b.example 'unsafe-inline' 'wasm-unsafe-eval';");
  });
});
