export const EN = {
  "lab.system.etcd-election": "etcd’s Election API",
  "lock.name.etcd-election": "Election API",
  "lock.hint.etcd-election": "a queue of candidates",
  "lab.system.etcd-election.about": "The same queue, with a value for each candidate.",
  "lock.ordered.etcd-election": "ordered by create revision",
  "lab.take.etcd-election":
    "When one instance of a service should lead for a long time, and others need to know which.",
  "lab.duty.etcd-election":
    "keep the session alive, and stop when a local deadline passes. A leader that is cut off hears too late that its session has ended, which is why its partition and delay cells are red",
  "lab.variant.etcd-election.observer": "observes",
  "lab.compare.late-renewal": "Delayed renewals",
  "lab.compare.expired-candidate": "A candidate’s session expires",
  "labstory.election-leader-dies": "The elected leader crashes: Election API",
  "labstory.election-leader-dies.about":
    "Three clients campaign and one observes. A crashes, its lease expires, and B is notified. C keeps waiting.",
  "labstory.election-resigns": "Leaders resign in turn",
  "labstory.election-resigns.about":
    "Each leads for 3 s and resigns. The observer sees three leaders, one after the other.",
  "labstory.election-expired-published": "An expired candidate is elected",
  "labstory.election-expired-published.about":
    "B’s session expires while it waits, yet it is elected together with C when A finishes. Fencing refuses its write.",
  "labstory.election-expired-mended": "An expired candidate notices",
  "labstory.election-expired-mended.about":
    "B’s session expires while it waits. Before it takes charge it reads its own key, and finds it deleted. Only C leads.",
  "labstory.job-two-leaders": "Two leaders for one job",
  "labstory.job-two-leaders.about":
    "A pauses for longer than its session TTL. B takes over the job, and A’s write after resuming is refused.",
  "labstory.late-renewal": "Delayed renewals",
  "labstory.late-renewal.about": "Renewals take eight seconds to arrive. B is elected, and A keeps leading.",
  "labstory.late-renewal-mended": "Delayed renewals, with a local deadline",
  "labstory.late-renewal-mended.about": "A stops ten seconds after it sent the last acknowledged renewal.",
};
