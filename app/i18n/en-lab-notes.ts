/** English of the notes that the listings of several locks have: what is wrong with a line, or was mended in it. */
export const enLabNotes = {
  "lab.note.watch-from-read": "The watch begins just after what was read: nothing is missed.",
  "lab.note.read-again": "Woken is not first: it reads again before it believes.",
  "lab.note.answer-not-read": "An answer with TTL 0 says that the lease is gone. Nobody reads it.",
  "lab.note.answer-read": "TTL 0 means lost; else its own deadline moves on.",
  "lab.note.all-wake": "Each release wakes all who watch; one of them wins.",
  "lab.note.own-key-not-read": "If its lease ended while it waited, it believes all the same.",
  "lab.note.own-key-read": "Its own key says whether its lease outlived the wait.",
  "lab.note.compare-and-delete": "Compared and deleted in one go: it only ever deletes its own.",
  "lab.note.jetcd-on-error": "jetcd also calls this for each broken stream, and goes on renewing.",
  "lab.note.jetcd-on-completed": "This is how jetcd says that the lease’s time is over.",
} as const;
