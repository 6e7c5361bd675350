import type { EtcdView, ProcessId } from "../../../../engine/index.ts";

/** The name shown for a client. The console and external programs have process ids that mean nothing to the user. */
export function clientLabel({ console, programs }: EtcdView, id: ProcessId): string {
  return id === console?.id ? "etcdctl" : (programs?.get(id)?.name ?? id);
}
