export const EN = {
  "lab.system.optimistic": "No lock: compare and set",
  "lab.system.optimistic.about": "Read a version, write if it is still that one, else read again.",
  "lock.ordered.optimistic": "no lock: compare and set",
  "lock.none.optimistic": "No lock: whoever still has the right version writes",
  "lab.take.optimistic":
    "When the data is in one store, clashes are rare, and work can be redone. Nobody waits, and a pause does no harm.",
  "lab.duty.optimistic": "read again on each conflict",
  "labstory.optimistic-lockstep": "Ten write at once",
  "labstory.optimistic-lockstep.about": "One succeeds each time, the others read again: 55 attempts, no update lost.",
  "labstory.optimistic-pause": "The pause, without a lock",
  "labstory.optimistic-pause.about": "A wakes with an old version: its write is refused, and it works it out anew.",
  "labstory.optimistic-lost-reply": "The answer is lost: counted twice",
  "labstory.optimistic-lost-reply.about":
    "The version has moved on, by A’s own write. A cannot see whose it was, and adds one more.",
  "lab.note.version-guards": "Written only if nobody wrote since the read: no pause can do harm.",
};
