export const EN = {
  "lab.system.optimistic": "No lock: compare and set",
  "lock.name.optimistic": "Optimistic write",
  "lock.hint.optimistic": "compare-and-swap",
  "lab.system.optimistic.about": "Read a version, write only if it is unchanged, and otherwise read again.",
  "lock.ordered.optimistic": "no lock: compare and set",
  "lock.none.optimistic": "No lock: a write succeeds if its version is current",
  "lab.take.optimistic":
    "When the data is in one store, conflicts are rare, and work can be redone. No client waits, and a pause does no harm.",
  "lab.duty.optimistic": "read again on each conflict",
  "labstory.optimistic-lockstep": "Ten concurrent writers",
  "labstory.optimistic-lockstep.about":
    "In each round one succeeds and the others retry: 55 attempts, and no update is lost.",
  "labstory.optimistic-pause": "A paused writer, without a lock",
  "labstory.optimistic-pause.about": "A resumes with a stale version. Its write is refused, and it starts over.",
  "labstory.optimistic-lost-reply": "The response is lost: counted twice",
  "labstory.optimistic-lost-reply.about":
    "A’s own write has changed the version. A cannot tell whose write that was, and increments again.",
  "lab.note.version-guards": "The write succeeds only if nothing was written since the read, so a pause does no harm.",
};
