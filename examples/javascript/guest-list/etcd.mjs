/** A small client for etcd's JSON API, which encodes keys and values in base64. */
const urls = (process.env["ETCD_URLS"] ?? "http://127.0.0.1:2379").split(",");
let member = 0;

export const base64 = (text) => Buffer.from(text).toString("base64");

/** Sends one request. After an error, the next request goes to another member. */
export async function call(path, request) {
  try {
    const options = { method: "POST", body: JSON.stringify(request), signal: AbortSignal.timeout(5_000) };
    const response = await fetch(`${urls[member % urls.length]}/v3/${path}`, options);
    if (!response.ok) throw new Error(await response.text());
    return await response.json();
  } catch (error) {
    member += 1;
    throw error;
  }
}

export async function get(key) {
  const { kvs } = await call("kv/range", { key: base64(key) });
  return Buffer.from(kvs?.[0]?.value ?? "", "base64").toString();
}

/** Repeats `attempt` until it does not throw. */
export async function retry(attempt) {
  for (;;) {
    try {
      return await attempt();
    } catch {
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  }
}
