/** English annotations shared by several locks' code listings. Each explains a line's bug or fix. */
export const enLabNotes = {
  "lab.note.watch-from-read": "The watch starts at the revision after the read, so no event is missed.",
  "lab.note.etcd-timeouts": "A call times out after 10 s, and a lease renewal after 1 s.",
  "lab.note.redis-timeouts": "A command times out after 500 ms, and WAIT after 2 s.",
  "lab.note.pg-timeouts": "A query times out after 3 s.",
  "lab.note.read-again": "Re-check after waking: an event does not mean that this client is first.",
  "lab.note.answer-not-read": "A response with TTL 0 means that the lease is gone, but this code ignores it.",
  "lab.note.answer-read": "TTL 0 means that the lease is lost. Otherwise the local deadline is extended.",
  "lab.note.all-wake": "Each release wakes every watcher, and only one of them wins.",
  "lab.note.own-key-not-read": "If its lease expired while it waited, the client still assumes that it has the lock.",
  "lab.note.own-key-read": "If the client's own key still exists, its lease survived the wait.",
  "lab.note.compare-and-delete": "Compare and delete are atomic, so a client deletes only its own lock.",
  "lab.note.jetcd-on-error": "jetcd also calls this for each broken stream, and keeps renewing.",
  "lab.note.jetcd-on-completed": "jetcd calls this when the lease has expired.",
} as const;
