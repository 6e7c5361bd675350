/** The host page's side of the embed protocol. It has no dependencies, because every page with an embed loads it. */
import { frameRefused, noFolder, type Silence, stillLoading, whySilent } from "./failures.ts";
import {
  type Answer,
  type BlockRequest,
  type StageCommand,
  type EventOf,
  type FetchedFile,
  type StageEventMap,
  type Mark,
  type Options,
  type Position,
  type Request,
  type Settings,
  VERSION,
} from "./protocol.ts";

export type * from "./protocol.ts";

type Fields<Type> = Omit<Extract<Request, { type: Type }>, "type">;
type AnyEvent = { [Type in keyof StageEventMap]: EventOf<Type> }[keyof StageEventMap];

/** A refused request rejects with an error that has `rule` and `figures`. */
export interface StageMethods {
  play(): Promise<Position>;
  pause(): Promise<Position>;
  next(): Promise<Position>;
  back(): Promise<Position>;
  /** @param play whether to play the scene that leads to the mark */
  seek(to: Mark, play?: boolean): Promise<Position>;
  step(how?: Fields<"step">): Promise<Position>;
  open(what: Fields<"open">): Promise<Position>;
  set(settings: Settings): Promise<Position>;
  do(command: StageCommand): Promise<Position>;
  /**
   * Pastes etcdctl commands into a terminal from 1 to 4, or else the first free one, and plays. A command may never
   * end, so this resolves as soon as the text is accepted.
   */
  run(text: string, where?: { readonly terminal?: number | undefined }): Promise<Position>;
  link(): Promise<string>;
  picture(how: Fields<"picture">): Promise<Blob>;
  /** Plays until a matching event. Rejects if the run stops first, or after `within` simulated seconds. */
  until<Type extends keyof StageEventMap>(
    type: Type,
    test?: (event: EventOf<Type>) => boolean,
    limit?: { readonly within?: number },
  ): Promise<EventOf<Type>>;
}

export interface Stage extends StageMethods {
  readonly frame: HTMLIFrameElement;
  /** The frame's latest `ready` event, and its last reported position. */
  ready: EventOf<"ready">;
  now: Position;
  /** @returns a function that unsubscribes */
  on<Type extends keyof StageEventMap>(type: Type, listener: (event: EventOf<Type>) => unknown): () => void;
  on(type: "*", listener: (event: AnyEvent) => unknown): () => void;
  /** Also removes the iframe. */
  close(): void;
}

export interface MountOptions extends Options {
  /** The URL of the folder that holds Lockstep's files. */
  readonly site?: string;
  /** The content of `src`, if the page already has it. */
  readonly file?: Blob | undefined;
}

/** A handshake. It has no time limit, so a frame that answers late can still be used. */
interface Greeting {
  readonly stage: Promise<Stage>;
  /** The frame has said that it is loading its code or its run. */
  isLoading: boolean;
}

/** What `mount` has learned from an image in `player/`. It is `blocked` if the page's policy forbids that image. */
type Probe = "found" | "missing" | "blocked";

/** The default site: the script tag's URL, or else the page's folder. A data: URL has no folder. */
export const SITE =
  (globalThis.document?.currentScript as HTMLScriptElement | null)?.src?.replace(/^data:.*/s, "") ?? "";
const PATIENCE_MS = 10_000;
const LOADING_MS = 60_000;
const greetings = new WeakMap<HTMLIFrameElement, Greeting>();
const files = new WeakMap<HTMLIFrameElement, Promise<FetchedFile>>();

/** A site's URL names a folder, with or without its final slash, or else a script or page in that folder. */
export function addressIn(site: string, path: string): string {
  const base = new URL(site, document.baseURI);
  if (site !== SITE && !/\/$|\.(?:js|html)$/.test(base.pathname)) base.pathname += "/";
  return new URL(path, base).href;
}

/** Some sites host only `embed.html`. The probe is an image, because that needs no CORS headers and works from disk. */
function playerIn(site: string): Promise<string> {
  return new Promise((resolve) => {
    const probe = new Image();
    probe.onload = () => resolve("player");
    probe.onerror = () => resolve("embed");
    probe.src = addressIn(site, "player/here.gif");
  });
}

/** The frame reports any failure, because it has the messages in both languages. */
async function fetchFile(src: string, file?: Blob): Promise<FetchedFile> {
  const request = { type: "file", url: new URL(src, document.baseURI).href } as const;
  if (file) return { ...request, status: 200, file };
  return await fetch(request.url)
    .then(async (response) => ({ ...request, status: response.status, file: await response.blob() }))
    .catch(() => ({ ...request, status: 0 }));
}

/** Behind a login, only this page's requests carry the cookie. The frame may ask for nothing but its own code. */
function serveBlocks(frameUrl: string): MessagePort {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = async ({ data, ports: [reply] }: MessageEvent<BlockRequest>) =>
    reply?.postMessage(
      /^player\/[\w.-]+\.[\da-f]{8}\.js$/.test(data) ? await fetchFile(new URL(data, frameUrl).href) : {},
    );
  return port2;
}

/** Detects language and theme. Light text means a dark page. A canvas is used because it parses any colour syntax. */
export function lookOf(place: Element): { lang: string; theme: "light" | "dark" } {
  const pen = document.createElement("canvas").getContext("2d") as CanvasRenderingContext2D;
  pen.fillStyle = getComputedStyle(place).color;
  pen.fillRect(0, 0, 1, 1);
  return {
    lang: /^zh/i.test(place.closest<HTMLElement>("[lang]")?.lang || navigator.language) ? "zh-CN" : "en",
    theme: (pen.getImageData(0, 0, 1, 1).data[1] as number) > 150 ? "dark" : "light",
  };
}

/**
 * Appends an iframe to `where`. It takes the page's language, follows its theme, and adjusts its own height.
 *
 * @param onLate is called if the frame becomes ready after the promise has been rejected
 */
export async function mount(
  where: string | Element,
  { site = SITE, file, ...options }: MountOptions,
  onLate?: (stage: Stage) => unknown,
): Promise<Stage> {
  const place = typeof where === "string" ? document.querySelector(where) : where;
  if (!place) throw new Error(`Lockstep: no ${where as string}`);
  const frame = document.createElement("iframe");
  const given = new URLSearchParams({ ...lookOf(place), ...JSON.parse(JSON.stringify(options)) }); // drops undefined options
  // Chromium lets no frame with an opaque origin load a local script. Local files are still isolated from each other.
  frame.sandbox = addressIn(site, ".").startsWith("file:") ? "allow-scripts allow-same-origin" : "allow-scripts";
  frame.title = "Lockstep";
  frame.slot = "frame";
  // The transition fires an event when the inherited text colour changes, however the page switches its theme.
  frame.style.cssText = "display:block;width:100%;height:480px;border:0;transition:color 1ms!important";
  if (options.src) files.set(frame, fetchFile(options.src, file));
  place.append(frame);
  let probe: Probe = "missing";
  // The browser may report the violation before or after the image's error.
  onViolation("img-src", addressIn(site, "."), () => (probe = "blocked"), AbortSignal.timeout(PATIENCE_MS));
  const player = await playerIn(site);
  if (player === "player") probe = "found";
  // `anew` prevents a redirect to an older release, whose page does not support this protocol.
  frame.src = addressIn(site, `${player}.html#anew&${given}`);
  const followTheme = (stage: Stage): unknown =>
    options.theme ?? stage.set({ theme: lookOf(place).theme }).catch(() => {});
  const attach = (stage: Stage): Stage => {
    frame.addEventListener("transitionend", () => followTheme(stage));
    if (lookOf(place).theme !== given.get("theme")) followTheme(stage);
    stage.on("title", ({ title }) => (frame.title = title));
    stage.on("height", ({ px }) => (frame.style.height = `${px}px`));
    stage.on("page", ({ address }) => address.startsWith(addressIn(site, ".")) && open(address, "", "noopener"));
    return stage;
  };
  return await inTime(frame, () => probe).then(attach, (error: Error) => {
    if ("rule" in error) throw error;
    greetings
      .get(frame)
      ?.stage.then(attach)
      .then(onLate, () => {});
    throw site || probe === "found" ? error : new Error(noFolder(lookOf(place).lang));
  });
}

/** Connects to an existing iframe, whether or not it has loaded. */
export function connect(frame: HTMLIFrameElement): Promise<Stage> {
  return inTime(frame);
}

function onViolation(directive: string, url: string, listener: () => unknown, signal: AbortSignal): void {
  addEventListener(
    "securitypolicyviolation",
    (event) =>
      event.disposition === "enforce" &&
      event.effectiveDirective === directive &&
      event.blockedURI.startsWith(new URL(url).origin) &&
      listener(),
    { signal },
  );
}

/** The frame's stage, or an error that says why the frame has not answered. @param probed only for a new frame */
function inTime(frame: HTMLIFrameElement, probed?: () => Probe): Promise<Stage> {
  const waiting = new AbortController();
  return new Promise<Stage>((resolve, reject) => {
    const url = new URL(frame.src);
    const greeting = greetings.get(frame) ?? greet(frame);
    const silence = (): Silence => ({ url, lang: lookOf(frame).lang, lacksPlayer: probed?.() === "missing" });
    const fail = (why: string): void => reject(new Error(why));
    const explain = async (): Promise<void> =>
      fail(probed?.() === "blocked" ? frameRefused(silence()) : await whySilent(silence()));
    const after = (ms: number, task: () => unknown): unknown => setTimeout(() => waiting.signal.aborted || task(), ms);
    greeting.stage.then(resolve, reject);
    // This timeout starts after loading, so a slow download does not fail. Simulating a long run may take longer.
    frame.addEventListener("load", () => after(PATIENCE_MS, () => greeting.isLoading || explain()), waiting);
    onViolation("frame-src", frame.src, () => fail(frameRefused(silence())), waiting.signal);
    after(LOADING_MS, () => {
      // An existing frame may have finished loading before this call, so its silence can have any cause.
      const isSlow = greeting.isLoading || probed !== undefined;
      fail(isSlow ? stillLoading(silence().lang) : frameRefused(silence()));
    });
  }).finally(() => waiting.abort());
}

function greet(frame: HTMLIFrameElement): Greeting {
  const listening = new AbortController();
  const stage = new Promise<Stage>((resolve, reject) => {
    const hello = (): void => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = ({ data }) => {
        if (data.type === "loading") greeting.isLoading = true;
        else if (data.type === "hello-again") hello();
        else if (data.type === "refused") reject(refused(data));
        else resolve(stageOf(frame, port1, data));
      };
      const ports = frame.src.startsWith(`${globalThis.origin}/`) ? [port2, serveBlocks(frame.src)] : [port2];
      frame.contentWindow?.postMessage({ lockstep: VERSION, type: "hello", loading: true }, "*", ports);
      void files.get(frame)?.then((file) => port1.postMessage(file));
    };
    // A lazy frame far down the page would not load, and so never answer.
    frame.loading = "eager";
    frame.addEventListener("load", hello, listening);
    hello();
  }).finally(() => listening.abort());
  const greeting: Greeting = { stage, isLoading: false };
  greetings.set(frame, greeting);
  stage.catch(() => greetings.delete(frame));
  return greeting;
}

/** A refusal that has a `message` for the reader replaces the default one. */
const refused = (why: { rule: string }): Error => Object.assign(new Error(`Lockstep: ${why.rule}`), why);

function stageOf(frame: HTMLIFrameElement, port: MessagePort, ready: EventOf<"ready">): Stage {
  const listeners = new Set<(event: AnyEvent) => unknown>();
  const waiting = new Map<unknown, (answer: Answer) => void>();
  let serial = 0;
  const end = (): void => {
    port.onmessage = null;
    greetings.delete(frame);
    for (const settle of waiting.values()) settle({ rule: "closed" } as never);
  };
  const ask = <Value>(request: Request): Promise<Value> =>
    new Promise((resolve, reject) => {
      if (!port.onmessage || !frame.isConnected) throw refused({ rule: "closed" });
      port.postMessage({ ...request, id: ++serial });
      waiting.set(serial, (answer) =>
        answer.type === "done" ? resolve((answer.value ?? answer) as Value) : reject(refused(answer)),
      );
    });
  const stage: Stage = {
    frame,
    ready,
    now: ready,
    play: () => ask({ type: "play" }),
    pause: () => ask({ type: "pause" }),
    next: () => ask({ type: "next" }),
    back: () => ask({ type: "back" }),
    link: () => ask({ type: "link" }),
    seek: (to, play = false) => ask({ type: "seek", to, play }),
    do: (command) => ask({ type: "do", command }),
    run: (text, { terminal } = {}) => ask({ type: "run", text, ...(terminal !== undefined && { terminal }) }),
    step: (fields) => ask({ type: "step", ...fields }),
    open: (fields) => ask({ type: "open", ...fields }),
    set: (fields) => ask({ type: "set", ...fields }),
    picture: (fields) => ask({ type: "picture", ...fields }),
    on(type: string, listener: (event: never) => unknown) {
      const onEvent = (event: AnyEvent): unknown => (type === "*" || type === event.type) && listener(event as never);
      listeners.add(onEvent);
      return () => listeners.delete(onEvent);
    },
    until(type, test = () => true, { within = Infinity } = {}) {
      let limit = Infinity;
      let off: () => void;
      return new Promise<never>((resolve, reject) => {
        off = stage.on("*", (event) => {
          if (event.at <= limit && event.type === type && test(event as never)) resolve(event as never);
          if (event.at > limit || (event.type === "paused" && !/asked|hidden/.test(event.why)))
            reject(refused({ rule: "not-within" }));
        });
        waiting.set(off, (answer) => reject(refused(answer as never)));
        stage.set({ ticks: true }).catch(reject);
        stage.play().then(({ at }) => (limit = at + within), reject);
      }).finally(() => waiting.delete(off) && off());
    },
    close() {
      end();
      frame.remove();
    },
  };
  port.onmessage = ({ data }: MessageEvent<Answer | AnyEvent>) => {
    if (data.type === "unloaded") return end();
    if (data.type !== "refused") stage.now = data;
    if (data.type === "ready") stage.ready = data;
    if (data.type === "done" || data.type === "refused") {
      waiting.get(data.id)?.(data);
      waiting.delete(data.id);
    } else for (const listener of listeners) listener(data);
  };
  return stage;
}
