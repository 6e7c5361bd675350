/** A small client for etcd's JSON API, which encodes keys and values in base64. */
const urls = (process.env["ETCD_URLS"] ?? "http://127.0.0.1:2379").split(",");
let member = 0;

export interface Reply {
  readonly ID?: string;
  readonly succeeded?: boolean;
  readonly kvs?: readonly { readonly value?: string }[];
}

export const base64 = (text: string): string => Buffer.from(text).toString("base64");

/** Sends one request. After an error, the next request goes to another member. */
export async function call(path: string, request: object): Promise<Reply> {
  try {
    const options = { method: "POST", body: JSON.stringify(request), signal: AbortSignal.timeout(5_000) };
    const response = await fetch(`${urls[member % urls.length]}/v3/${path}`, options);
    if (!response.ok) throw new Error(await response.text());
    return (await response.json()) as Reply;
  } catch (error) {
    member += 1;
    throw error;
  }
}

export async function get(key: string): Promise<string> {
  const { kvs } = await call("kv/range", { key: base64(key) });
  return Buffer.from(kvs?.[0]?.value ?? "", "base64").toString();
}

/** Repeats `attempt` until it does not throw. */
export async function retry<T>(attempt: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await attempt();
    } catch {
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  }
}
